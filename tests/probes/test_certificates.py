"""A certificate that a local user serves cannot stop the diagnosis."""

from base64 import b64encode
from datetime import UTC, datetime

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding

from bot.core.visit.document_pseudonyms import replace_documents
from bot.probes.certificates import read_certificate

VERSION_3 = bytes.fromhex("a003020102")
NO_SUCH_VERSION = bytes.fromhex("a003020103")


def make_certificate() -> bytes:
    key = Ed25519PrivateKey.generate()
    name = x509.Name.from_rfc4514_string("CN=shop")
    dates = datetime(2030, 1, 1, tzinfo=UTC), datetime(2031, 1, 1, tzinfo=UTC)
    return x509.CertificateBuilder(name, name, key.public_key(), 1, *dates).sign(key, None).public_bytes(Encoding.DER)


def test_a_certificate_of_an_unknown_version_is_reported_as_unreadable() -> None:
    valid_certificate = make_certificate()
    assert read_certificate(b64encode(valid_certificate).decode(), 0)["name"] == "shop"
    parsed = read_certificate(b64encode(valid_certificate.replace(VERSION_3, NO_SUCH_VERSION)).decode(), 0)
    assert "cannot be read" in parsed["unread"]


def test_a_certificate_of_an_unknown_version_is_left_out_of_a_recording() -> None:
    text = b64encode(make_certificate().replace(VERSION_3, NO_SUCH_VERSION)).decode()
    assert replace_documents(f"certificate 443 {text}", str.upper) == f"certificate 443 {text[:4]}"
