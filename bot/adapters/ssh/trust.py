"""Finds the trusted host keys of a host, in known_hosts files or the inventory. A login never learns a new key.

Only that host's keys are parsed, because parsing a whole file would take longer than the login.
"""

import hmac
import os
from base64 import b64decode
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from ipaddress import ip_address

import asyncssh
from asyncssh.pattern import HostPatternList

from bot.core.hosts.host import FailureCause, Host, HostFailure

SSH_PORT = 22
_INLINE_KEY_PREFIXES = ("ssh-", "ecdsa-sha2-", "sk-")
_AUTHORITY = "@cert-authority"
_REVOKED = "@revoked"

HostKeys = tuple[asyncssh.SSHKey, ...]


@dataclass(frozen=True, slots=True)
class TrustedKeys:
    """Trusted keys and CAs, and revoked keys. A certificate must be valid for `identity` or one of `other_names`."""

    keys: HostKeys
    authorities: HostKeys
    revoked: HostKeys
    identity: str
    source: str
    other_names: tuple[str, ...] = ()

    @property
    def fingerprints(self) -> str:
        descriptions = [f"{key.get_fingerprint('sha256')} ({key.get_algorithm()})" for key in self.keys]
        descriptions += [f"a certificate by {key.get_fingerprint('sha256')}" for key in self.authorities]
        return " or ".join(descriptions)


@dataclass(frozen=True, slots=True)
class _Line:
    """The key of a line, not yet parsed, and the file that it is from."""

    file: str
    key: str


@dataclass(slots=True)
class _HostKeyIndex:
    """Lines with one marker, indexed by host. Hashed names must be tested against every host."""

    lines_by_host: dict[str, list[_Line]] = field(default_factory=dict)
    patterns: list[tuple[HostPatternList, _Line]] = field(default_factory=list)
    hashed_lines: list[tuple[bytes, bytes, _Line]] = field(default_factory=list)

    def add(self, hosts: str, line: _Line) -> None:
        """Add a line. Raises ValueError if its first field is not a list of hosts."""
        if hosts.startswith("|1|"):
            salt, digest = hosts[3:].split("|")
            self.hashed_lines.append((b64decode(salt), b64decode(digest), line))
        elif any(char in hosts for char in "*?!/"):
            self.patterns.append((HostPatternList(hosts.lower()), line))
        else:
            for host in hosts.lower().split(","):
                self.lines_by_host.setdefault(host, []).append(line)

    def find(self, host: str, port: int | None) -> Iterator[_Line]:
        """The lines about a host; with a port, only those about this port."""
        name = f"[{host}]:{port}" if port else host
        yield from self.lines_by_host.get(name, ())
        if self.patterns:
            address = None
            with suppress(ValueError):
                address = ip_address(host)
            yield from (line for pattern, line in self.patterns if pattern.matches(name, "", address))
        if self.hashed_lines:
            data = name.encode()
            yield from (line for salt, digest, line in self.hashed_lines if hmac.digest(salt, data, "sha1") == digest)


class _KnownHostsFile:
    """A known_hosts file: its lines by marker, which is empty for a plain host key."""

    def __init__(self, file: str, version: tuple[int, int]) -> None:
        self.version = version
        self.lines = {marker: _HostKeyIndex() for marker in ("", _AUTHORITY, _REVOKED)}
        with open(file, encoding="utf-8", errors="replace") as source:
            for text in source:
                words = text.split(None, 2 if text.lstrip().startswith("@") else 1)
                if len(words) <= 1:
                    continue
                *markers, hosts, key = words
                lines = self.lines.get(markers[0] if markers else "")
                if lines is not None and not hosts.startswith("#"):
                    with suppress(ValueError):  # ssh also skips malformed lines
                        lines.add(hosts, _Line(file, key))


class KnownHosts:
    """Looks up host keys in known_hosts files. A file is read again when its time or size changed."""

    def __init__(self) -> None:
        self._files: dict[str, _KnownHostsFile] = {}
        self._cache: dict[tuple[object, ...], TrustedKeys] = {}

    def find_trusted(
        self, host: Host, sources: Sequence[str] = (), alias: str = "", revoked_keys: str = ""
    ) -> TrustedKeys | HostFailure:
        """The trusted keys of `host`, or a HOST_KEY_UNKNOWN failure with the reason and advice.

        `sources` are files and public keys to use instead of the host's own `known_hosts`. `alias` is the name
        that the files have for the host (HostKeyAlias). `revoked_keys` is a file with keys that no host may have.
        """
        if revoked_keys:
            trust = self.find_trusted(host, sources, alias)
            if isinstance(trust, TrustedKeys):
                return _add_revoked_keys(trust, host, revoked_keys)
            return trust
        if not sources:
            known_hosts_setting = host.known_hosts
            sources = (known_hosts_setting,) if isinstance(known_hosts_setting, str) else known_hosts_setting or ()
        inline_keys = [source for source in sources if source.startswith(_INLINE_KEY_PREFIXES)]
        if inline_keys:
            return _trust_inline_keys(host, inline_keys)
        files = []
        read_errors = []
        for source in sources:
            try:
                files.append(self._read_cached(source))
            except OSError as error:
                read_errors.append(f"{source} cannot be read: {error.strerror or error}")
        if not files:
            reason = read_errors[0] if read_errors else "no known_hosts is configured for it"
            return _explain_unknown_key(host, reason, sources)
        cache_key = (*sources, *(file.version for file in files), host.name, host.address, host.port, alias)
        if cache_key not in self._cache:
            self._cache[cache_key] = _match_host(files, host, alias, " or ".join(sources))
        trust = self._cache[cache_key]
        if trust.keys or trust.authorities:
            return trust
        readable_files = [source for source in sources if source in self._files]
        verb = "have" if len(readable_files) > 1 else "has"
        reason = f"{' and '.join(readable_files)} {verb} no key for {alias or 'it'}"
        return _explain_unknown_key(host, reason, readable_files, alias)

    def find_revoked(
        self, host: Host, sources: Sequence[str], alias: str = "", revoked_keys: str = ""
    ) -> TrustedKeys | HostFailure:
        """The revoked keys for a host that has no trusted key. A missing file revokes nothing."""
        files = []
        for source in sources:
            with suppress(OSError):
                files.append(self._read_cached(source))
        trust = _match_host(files, host, alias, " or ".join(sources))
        return _add_revoked_keys(trust, host, revoked_keys) if revoked_keys else trust

    def _read_cached(self, source: str) -> _KnownHostsFile:
        status = os.stat(source)
        version = status.st_mtime_ns, status.st_size
        cached = self._files.get(source)
        if cached is None or cached.version != version:
            cached = self._files[source] = _KnownHostsFile(source, version)
            self._cache.clear()
        return cached


def _match_host(files: Sequence[_KnownHostsFile], host: Host, alias: str, source: str) -> TrustedKeys:
    """Find the keys as OpenSSH does: by the address as written, with the port, then without; then by the host's name.

    The IP address that a name resolves to is not looked up: DNS must not decide which key is accepted. A key that is
    revoked without a port is revoked on every port.
    """
    port = host.port if host.port != SSH_PORT and not alias else None
    primary_name = alias or host.address
    names = tuple(dict.fromkeys((primary_name, host.name)))
    keys: list[tuple[asyncssh.SSHKey, str]] = []
    for name in names:
        keys = _find_keys(files, "", name, port)
        if keys:
            break
    authorities = {
        name: matching_keys for name in names if (matching_keys := _find_keys(files, _AUTHORITY, name, port))
    }
    lookups = [(name, lookup_port) for name in names for lookup_port in dict.fromkeys((port, None))]
    revoked_lines = [line for name, lookup_port in lookups for line in _find_lines(files, _REVOKED, name, lookup_port)]
    identity, *other_names = authorities or (primary_name,)
    authority_keys = [pair for matching_keys in authorities.values() for pair in matching_keys]
    key_files = [file for _, file in keys + authority_keys]
    return TrustedKeys(
        keys=tuple(key for key, _ in keys),
        authorities=tuple(dict.fromkeys(key for key, _ in authority_keys)),
        revoked=tuple(key for key, _ in _parse_keys(revoked_lines)),
        identity=identity,
        source=key_files[0] if key_files else source,
        other_names=tuple(other_names),
    )


def _find_keys(
    files: Sequence[_KnownHostsFile], marker: str, name: str, port: int | None
) -> list[tuple[asyncssh.SSHKey, str]]:
    """The keys of a host, each with its file: those for its port, or else those for no port."""
    for lookup_port in dict.fromkeys((port, None)):
        if matching_keys := list(_parse_keys(_find_lines(files, marker, name, lookup_port))):
            return matching_keys
    return []


def _find_lines(files: Sequence[_KnownHostsFile], marker: str, name: str, port: int | None) -> Iterator[_Line]:
    for file in files:
        yield from file.lines[marker].find(name.lower(), port)


def _add_revoked_keys(trust: TrustedKeys, host: Host, file: str) -> TrustedKeys | HostFailure:
    """Add the keys of RevokedHostKeys. If they cannot be read, no host is trusted, as for ssh."""
    try:
        with open(file, encoding="ascii") as text:
            lines = [line for line in text if line.strip() and not line.startswith("#")]
        keys = [asyncssh.import_public_key(line) for line in lines]
    except (OSError, ValueError) as error:
        reason = getattr(error, "strerror", None) or "it is not a list of public keys"
        return _explain_unknown_key(host, f"RevokedHostKeys {file} cannot be read: {reason}")
    return replace(trust, revoked=(*trust.revoked, *keys))


def _parse_keys(lines: Iterable[_Line]) -> Iterator[tuple[asyncssh.SSHKey, str]]:
    """Parse the keys of these lines, each with its file. Key types that asyncssh does not support are skipped."""
    for line in lines:
        with suppress(asyncssh.KeyImportError):
            yield asyncssh.import_public_key(line.key), line.file


def _trust_inline_keys(host: Host, lines: Sequence[str]) -> TrustedKeys | HostFailure:
    try:
        keys = tuple(asyncssh.import_public_key(line) for line in lines)
    except asyncssh.KeyImportError as error:
        return _explain_unknown_key(host, f"the key in the inventory cannot be read: {error}")
    return TrustedKeys(keys, (), (), host.address, "the inventory")


def _explain_unknown_key(host: Host, reason: str, files: Sequence[str] = (), alias: str = "") -> HostFailure:
    return HostFailure(
        cause=FailureCause.HOST_KEY_UNKNOWN,
        reason=f"the host key of {host.name} ({format_known_hosts_name(host)}) is not known: {reason}",
        remedy=describe_key_check(host, files[0] if files else "", alias),
    )


def format_known_hosts_name(host: Host) -> str:
    return host.address if host.port == SSH_PORT else f"[{host.address}]:{host.port}"


def describe_key_check(host: Host, file: str = "", alias: str = "") -> str:
    if isinstance(host.known_hosts, str):
        known_hosts_setting = host.known_hosts
    else:
        known_hosts_setting = next(iter(host.known_hosts or ()), "")
    if not file:
        is_file = known_hosts_setting and not known_hosts_setting.startswith(_INLINE_KEY_PREFIXES)
        file = known_hosts_setting if is_file else "known_hosts"
    scan_command = f"ssh-keyscan -t ed25519 -p {host.port} {host.address}"
    aliased_scan = f"{scan_command} | sed 's/^[^ ]*/{alias}/'" if alias else scan_command
    return (
        "on the host's console run: ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub ; "
        f"on this machine run: {scan_command} | ssh-keygen -lf - ; "
        f"only if both fingerprints match: {aliased_scan} >> {file}"
    )
