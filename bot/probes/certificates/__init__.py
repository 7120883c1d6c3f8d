"""Reads the expiry dates of the certificates that the host's TLS servers present.

The host opens a TLS connection to a few of its own listeners on common TLS ports, and closes it without sending a
request. Nothing leaves the host, but a server may log the empty connection or a missing client certificate.
"""

import re
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime

from bot.core.text import sanitize_text
from bot.core.visit.probe import Cost, Facts, Gather, JoinedFacts, ParseError, Probe, Reading, Sampling
from bot.core.visit.scripts import read_script
from bot.core.visit.units import Days
from bot.core.visit.unprivileged import UNPRIVILEGED
from bot.probes._shared.text import parse_number

MAX_LISTENERS = 4
"""Maximum number of listeners to check. The lowest ports are chosen."""


class TlsListener(Facts):
    """A listener in the host's network namespace, and the certificate that it presents without SNI."""

    local: str
    """Local address and port, for example "0.0.0.0:443"."""
    name: str
    """Common name or first DNS name of the certificate; empty if there is none."""
    issuer: str
    """Name of the issuer; empty if there is none."""
    self_signed: bool
    """Whether the certificate is self-signed."""
    ends: str
    """Expiry time in UTC, for example "2027-01-31 12:00"; empty if unknown."""
    days_left: Days[float | None]
    """Days until expiry by the host's clock; negative once expired. Null if unknown: see `unread`."""
    days: Days[float]
    """Total lifetime in days; 0 if unknown."""
    state: str
    """Result: "read", "silent" (no response in 2 s), "none" (no TLS, or SNI required) or "unasked" (see `unread`)."""
    unread: str
    """Why the certificate was not read; empty if it was."""


class CertificatesFacts(Facts):
    """Certificates of the host's own TLS servers."""

    listeners: list[TlsListener]
    """Listeners on common TLS ports: one for each port, and at most four."""


GATHER = Gather(
    ("/proc/stat",),
    skip_pattern="^(intr|softirq) ",
    awk=read_script(__name__, "gather.awk", CERTIFICATES_MAX_LISTENERS=MAX_LISTENERS),
)

SCRIPT = UNPRIVILEGED + read_script(__name__, "fetch.sh")

_LISTENER = re.compile(r"listener (\d{1,5}) (\S{1,80})")
_ANSWER = re.compile(r"(certificate|silent|none) (\d{1,5})((?: [A-Za-z0-9+/=]{1,80}){0,400})")
_GARBLED_CERTIFICATE = re.compile(r"certificate (\d{1,5}) ")
_UNREAD_REASONS = {
    "silent": "no response within 2 s",
    "none": "the server presents no certificate without SNI",
}
_EMPTY_CERTIFICATE = {
    "name": "",
    "issuer": "",
    "self_signed": False,
    "ends": "",
    "days_left": None,
    "days": 0.0,
    "unread": "",
}
_SECONDS_PER_DAY = 86_400
_NO_TOOL_REASON = "openssl or timeout is not installed"
_SKIPPED_REASON = "skipped because another listener did not respond"


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> CertificatesFacts:
    """Match the certificates with their listeners. Raises ParseError."""
    time_line, *lines = readings[-1].text.splitlines() or [""]
    if not time_line.startswith("now "):
        raise ParseError(f"expected the host's time, got {time_line[:60]!r}")
    now = parse_number(time_line.removeprefix("now "))
    address_by_port: dict[str, str] = {}
    answer_by_port: dict[str, tuple[str, str]] = {}
    lacks_openssl = "lacks openssl" in lines
    for line in lines:
        if listener := _LISTENER.fullmatch(line):
            port, local = listener.groups()
            address_by_port[port] = sanitize_text(local, 80)
        elif answer := _ANSWER.fullmatch(line):
            kind, port, text = answer.groups()
            answer_by_port[port] = (kind, text)
        elif garbled_match := _GARBLED_CERTIFICATE.match(
            line
        ):  # one server's answer must not hide the other certificates
            answer_by_port[garbled_match[1]] = "certificate", ""
        elif line != "lacks openssl":
            raise ParseError(f"expected a listener or its certificate, got {line[:60]!r}")
    listeners = []
    for port, local in list(address_by_port.items())[:MAX_LISTENERS]:
        kind, text = answer_by_port.get(port, ("unasked", ""))
        if kind == "certificate":
            certificate_fields = read_certificate(text, now)
        else:
            default_reason = _NO_TOOL_REASON if lacks_openssl else _SKIPPED_REASON
            certificate_fields = {"state": kind, "unread": _UNREAD_REASONS.get(kind, default_reason)}
        listeners.append(TlsListener.model_validate({**_EMPTY_CERTIFICATE, **certificate_fields, "local": local}))
    return CertificatesFacts(listeners=listeners)


def read_certificate(text: str, now: float) -> Mapping[str, object]:
    """Return the fields of a base64-encoded certificate, or the reason why it cannot be parsed."""
    from cryptography import x509  # noqa: PLC0415 - slow to import, and rarely needed

    base64_lines = text.replace(" ", "\n").strip()
    pem = f"-----BEGIN CERTIFICATE-----\n{base64_lines}\n-----END CERTIFICATE-----\n"
    try:
        certificate = x509.load_pem_x509_certificate(pem.encode())
        valid_from = certificate.not_valid_before_utc
        valid_until = certificate.not_valid_after_utc
        subject = certificate.subject
        issuer = certificate.issuer
        names = [str(part.value) for part in subject.get_attributes_for_oid(x509.NameOID.COMMON_NAME)]
        if not names:
            alt_names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
            names = [str(name) for name in alt_names.get_values_for_type(x509.DNSName)]
    except Exception as error:
        return {"state": "unasked", "unread": f"its certificate cannot be read: {sanitize_text(str(error), 80)}"}
    days_left = (valid_until - datetime.fromtimestamp(now, UTC)).total_seconds() / _SECONDS_PER_DAY
    return {
        "state": "read",
        "name": sanitize_text(names[0] if names else subject.rfc4514_string(), 80),
        "issuer": sanitize_text(issuer.rfc4514_string(), 120),
        "self_signed": subject == issuer,
        "ends": f"{valid_until:%Y-%m-%d %H:%M}",
        "days_left": round(days_left, 2),
        "days": round((valid_until - valid_from).total_seconds() / _SECONDS_PER_DAY, 2),
    }


PROBE = Probe(
    name="certificates",
    question="When do the certificates of the host's TLS servers expire?",
    script=SCRIPT,
    parse=parse,
    facts=CertificatesFacts,
    sampling=Sampling.LAST,
    cost=Cost.MODERATE,
    timeout=12.0,
    max_bytes=262_144,
    after=("listen_queues",),
    gather=GATHER,
)
