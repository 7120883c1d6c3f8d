"""Fetches host keys for a user to confirm. It logs in only to jump hosts whose keys are already trusted."""

import asyncio
from dataclasses import dataclass

import asyncssh

from bot.adapters.ssh.login import LoginRecorder, log_in
from bot.adapters.ssh.login_failure import explain_login_error
from bot.adapters.ssh.remote import RemoteShell
from bot.adapters.ssh.trust import TrustedKeys, format_known_hosts_name
from bot.core.hosts.host import FailureCause, Host, HostFailure

_KINDS = {"ssh-ed25519": "ED25519", "ssh-rsa": "RSA"}
"""Key type names as `ssh-keygen -l` prints them. All other types are ECDSA."""
_CHANGED_KEY_ADVICE = (
    "do not log in with other tools either. Find out why the key changed, and only then run: "
    "ssh-keygen -R '{}' -f {} ; then `netdiag init` shows the new key"
)


@dataclass(frozen=True, slots=True)
class PresentedKey:
    """The key that a host presented."""

    host: str
    fingerprint: str
    kind: str
    lines: tuple[str, ...]
    known_in: str
    """The known_hosts file that already has the key, if any."""

    @property
    def names(self) -> tuple[str, str]:
        return self.host, next(word for word in self.lines[0].split() if not word.startswith("@"))


class HostKeyReader(RemoteShell):
    """Reads the keys of hosts, and compares them with those that ssh knows."""

    def lacks_key(self, host: Host, file: str) -> bool:
        plan = self._planner.plan(host)
        return isinstance(self._known_hosts.find_trusted(plan.host, (file,), plan.alias), HostFailure)

    async def read(self, host: Host) -> PresentedKey | HostFailure:
        """Fetch a host's key, preferring one that ssh already trusts. A changed key is a failure."""
        host_with_defaults = host.model_copy(update={"known_hosts": None})
        plan = await asyncio.to_thread(self._planner.plan, host_with_defaults)
        lookup_arguments = (plan.host, plan.known_hosts, plan.alias, plan.revoked_keys)
        trusted_keys = self._known_hosts.find_trusted(*lookup_arguments)
        trust = (
            trusted_keys if isinstance(trusted_keys, TrustedKeys) else self._known_hosts.find_revoked(*lookup_arguments)
        )
        if isinstance(trust, HostFailure):
            return trust
        tunnel = await self._open_tunnel(plan, ()) if plan.jump is not None else None
        if isinstance(tunnel, HostFailure):
            return tunnel
        recorder = LoginRecorder(key_scan_only=True)
        async with self._logins.acquire():
            failure = await log_in(plan.host, trust, [], tunnel, plan=plan, recorder=recorder)
        key = recorder.key
        known_hosts_name = plan.alias or format_known_hosts_name(plan.host)
        if key is None:
            assert isinstance(failure, HostFailure)
            return failure
        if key in trust.revoked:
            host_label = format_known_hosts_name(plan.host)
            return HostFailure(
                cause=FailureCause.HOST_KEY_CHANGED,
                reason=f"{host.name} ({host_label}) presented a revoked key: {recorder.presented_key}",
                remedy="do not log in with other tools either: anyone who has this key can impersonate the host. "
                "Generate a new host key, then run `netdiag init` to see it",
            )
        if trust.keys and not trust.authorities and key not in trust.keys:
            key_failure = explain_login_error(
                asyncssh.HostKeyNotVerifiable("changed"), plan.host, trust, recorder.presented_key
            )
            return key_failure.model_copy(update={"remedy": _CHANGED_KEY_ADVICE.format(known_hosts_name, trust.source)})
        lines = [f"{known_hosts_name} {_format_public_key(key)}" for key in trust.keys]
        lines += [
            f"@cert-authority {known_hosts_name} {_format_public_key(authority)}" for authority in trust.authorities
        ]
        algorithm = key.get_algorithm()
        return PresentedKey(
            host=host.name,
            fingerprint=key.get_fingerprint("sha256"),
            kind=_KINDS.get(algorithm, "ECDSA"),
            lines=tuple(lines or [f"{known_hosts_name} {_format_public_key(key)}"]),
            known_in=trust.source if lines else "",
        )


def _format_public_key(key: asyncssh.SSHKey) -> str:
    return " ".join(key.export_public_key("openssh").decode().split()[:2])
