"""Constants for running probes on the real kernel."""

NONCE = "0123456789abcdef0123456789abcdef"

UNSHARE = ("unshare", "--net", "--pid", "--mount", "--fork", "--kill-child", "--mount-proc")
