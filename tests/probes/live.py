"""Constants for running probes on the real kernel."""

from tests.support.namespaces import UNSHARE

__all__ = ["NONCE", "UNSHARE"]

NONCE = "0123456789abcdef0123456789abcdef"
