"""Tests with real servers that netdiag logs in as `ssh` does: with its configuration, agent, keys and known hosts."""

import os
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from asyncssh.sk_eddsa import _SKEd25519Key

from bot.adapters.ssh import HostShell
from bot.adapters.ssh.remote import RemoteShell
from bot.core.hosts.host import FailureCause, Host, HostFailure
from bot.engine.ports.hosts import ProgramOutput
from tests.adapters.ssh.conftest import ShellFactory
from tests.adapters.ssh.servers import CURRENT_USER, Sshd, keygen, make_inventory, public_key, sign, ssh_agent, sshd

pytestmark = pytest.mark.needs("sshd")

PASSPHRASE = "secret"


class Home:
    """A home directory with `~/.ssh`, an agent, and a server that accepts the key `user`."""

    def __init__(self, directory: Path, server: Sshd, agent: Path) -> None:
        self.ssh = directory / ".ssh"
        self.ssh.mkdir()
        self.server = server
        self.agent = agent
        self.write("known_hosts", server.known_hosts.read_text())

    def write(self, name: str, text: str) -> Path:
        file = self.ssh / name
        file.write_text(text)
        return file

    def put_key(self, name: str, *, locked: bool = False, added: bool = False) -> Path:
        """Put the key that the server accepts into a file, perhaps with a passphrase, perhaps into the agent too."""
        file = self.ssh / name
        file.write_bytes(self.server.key.read_bytes())
        file.chmod(0o600)
        if added:
            subprocess.run(["ssh-add", "-q", file], check=True, env={"SSH_AUTH_SOCK": str(self.agent)})
        if locked:
            subprocess.run(["ssh-keygen", "-q", "-p", "-N", PASSPHRASE, "-f", file], check=True, capture_output=True)
        return file

    def configure(self, text: str) -> None:
        """Write `~/.ssh/config`. PORT and ME are those of the server."""
        self.write("config", text.replace("PORT", str(self.server.port)).replace("ME", CURRENT_USER))


@pytest.fixture
def home(tmp_path: Path, server: Sshd, monkeypatch: pytest.MonkeyPatch) -> Iterator[Home]:
    (tmp_path / "home").mkdir()
    with ssh_agent() as socket:
        monkeypatch.setenv("HOME", str(tmp_path / "home"))
        monkeypatch.setenv("SSH_AUTH_SOCK", str(socket))
        yield Home(tmp_path / "home", server, socket)


def _agent_and_locked_key(home: Home) -> dict[str, Any]:
    home.put_key("id_ed25519", locked=True, added=True)
    return {}


def _locked_key(home: Home) -> dict[str, Any]:
    return {"key": str(home.put_key("locked", locked=True, added=True))}


def _public_key(home: Home) -> dict[str, Any]:
    home.put_key("chosen", added=True).unlink()
    return {"key": str(home.write("chosen.pub", public_key(home.server.key))), "agent": True}


def _agent_only_key(home: Home) -> dict[str, Any]:
    home.put_key("gone", added=True).unlink()
    return {}


def _second_default_key(home: Home) -> dict[str, Any]:
    keygen(home.ssh / "id_ecdsa", kind="ecdsa")
    home.put_key("id_ed25519")
    return {}


def _two_known_hosts(home: Home) -> dict[str, Any]:
    first = home.write("first", "")
    second = home.write("second", home.server.known_hosts.read_text())
    return {"key": str(home.server.key), "known_hosts": (str(first), str(second))}


def _alias(home: Home) -> dict[str, Any]:
    home.put_key("work")
    home.write("more", "Host *\n IdentityFile ~/.ssh/none\n IdentityFile ~/.ssh/work\n")
    home.configure("Host web\n HostName 127.0.0.1\n Port PORT\n User ME\nInclude more\n")
    return {"address": "web", "port": None, "user": None}


def _configured_known_hosts(home: Home) -> dict[str, Any]:
    home.put_key("work")
    home.write("hosts", f"w {public_key(home.server.host_key)}\n")
    (home.ssh / "known_hosts").unlink()
    home.configure("IdentityFile ~/.ssh/work\nUserKnownHostsFile /dev/null ~/.ssh/hosts\nHostKeyAlias w\n")
    return {}


def _named_agent(home: Home) -> dict[str, Any]:
    home.put_key("chosen", added=True).unlink()
    home.write("chosen.pub", public_key(home.server.key))
    home.configure(f"IdentityAgent {home.agent}\nIdentitiesOnly yes\nIdentityFile ~/.ssh/chosen\n")
    os.environ["SSH_AUTH_SOCK"] = "/none"
    return {}


def _proxy_command(home: Home) -> dict[str, Any]:
    home.put_key("id_ed25519")
    home.configure(f"ProxyCommand /usr/sbin/sshd -i -f {home.server.directory}/sshd_config\n")
    return {"address": "nowhere.invalid", "known_hosts": public_key(home.server.host_key)}


CLIENT_SETUPS: dict[str, Callable[[Home], dict[str, Any]]] = {
    "a key that only the agent has": _agent_only_key,
    "a default key with a passphrase, in the agent": _agent_and_locked_key,
    "the inventory's key with a passphrase, in the agent": _locked_key,
    "the public key of one in the agent": _public_key,
    "the second default key": _second_default_key,
    "two files with known hosts": _two_known_hosts,
    "an alias of the configuration": _alias,
    "known hosts of the configuration": _configured_known_hosts,
    "an agent of the configuration": _named_agent,
    "a proxy command of the configuration": _proxy_command,
}


def make_host(home: Home, **overrides: Any) -> Host:
    """An inventory host with an address, port, user and `overrides`. A value of None omits the field."""
    fields = {
        "name": "node",
        "address": "127.0.0.1",
        "port": home.server.port,
        "user": CURRENT_USER,
        "sudo": False,
        **overrides,
    }
    return Host(**{setting: value for setting, value in fields.items() if value is not None})


@pytest.mark.parametrize("habit", CLIENT_SETUPS)
async def test_login_works_with_common_ssh_client_setups(habit: str, home: Home, make_shell: ShellFactory) -> None:
    host = make_host(home, **CLIENT_SETUPS[habit](home))
    result = await make_shell(host).run(host, "echo fine", deadline=30, max_bytes=1000)
    assert isinstance(result, ProgramOutput), result
    assert (result.stdout, result.user) == (b"fine\n", CURRENT_USER)


async def test_jump_host_from_ssh_config_uses_its_own_user_port_and_key(
    home: Home, make_shell: ShellFactory, tmp_path: Path
) -> None:
    home.put_key("work")
    with sshd(tmp_path / "inner") as inner:
        home.write("known_hosts", f"{home.server.known_hosts.read_text()}{inner.known_hosts.read_text()}")
        home.configure("Host bastion\n HostName 127.0.0.1\n User nobody\n IdentityFile ~/.ssh/work\n")
        inner_settings = {"port": inner.port, "key": str(inner.key)}
        for jump in (f"{CURRENT_USER}@bastion:{home.server.port}", f"{CURRENT_USER}@127.0.0.1:{home.server.port}"):
            host = make_host(home, jump=jump, **inner_settings)
            result = await make_shell(host).run(host, "echo fine", deadline=30, max_bytes=1000)
            assert isinstance(result, ProgramOutput) == ("bastion" in jump), result
    assert home.server.logins() == 1


def _old_server(home: Home) -> dict[str, Any]:
    home.server.stop()
    home.server.host_key.unlink()
    keygen(home.server.host_key, "-b", "2048", kind="rsa")
    home.server.options = "HostKeyAlgorithms ssh-rsa"
    home.server.start()
    home.put_key("id_ed25519")
    home.write("known_hosts", f"127.0.0.1 {public_key(home.server.host_key)}\n")
    return {}


async def test_a_netcat_proxy_command_works_where_the_jump_host_forbids_forwarding(
    home: Home, make_shell: ShellFactory, tmp_path: Path
) -> None:
    key = home.put_key("id_ed25519")
    home.server.stop()
    home.server.options = "AllowTcpForwarding no"
    home.server.start()
    netcat = tmp_path / "nc"
    netcat.write_text('#!/bin/bash\nexec 3<>"/dev/tcp/$1/$2"; cat <&3 & cat >&3; kill $!\n')
    netcat.chmod(0o755)
    # ssh finds its files through passwd, not $HOME.
    jump_args = f"-F none -i {key} -o UserKnownHostsFile={home.ssh}/known_hosts -p PORT ME@127.0.0.1"
    home.configure(f"Host node\n HostName 127.0.0.1\n ProxyCommand ssh {jump_args} {netcat} %h %p\n")
    host = make_host(home, address="node")
    result = await make_shell(host).run(host, "echo fine", deadline=30, max_bytes=1000)
    assert isinstance(result, ProgramOutput), result


async def test_jump_host_chain_from_ssh_config_works(home: Home, make_shell: ShellFactory, tmp_path: Path) -> None:
    home.put_key("id_ed25519")
    with sshd(tmp_path / "middle") as middle, sshd(tmp_path / "inner") as inner:
        known_hosts_lines = [server.known_hosts.read_text() for server in (home.server, middle, inner)]
        home.write("known_hosts", "".join(known_hosts_lines))
        for server in (middle, inner):
            server.authorize(home.server.key)
        home.configure(
            f"Host node\n ProxyJump ME@127.0.0.1:PORT,first\nHost first\n HostName 127.0.0.1\n Port {middle.port}\n"
        )
        host = make_host(home, address="node", port=inner.port, ssh_args="-o HostName=127.0.0.1")
        result = await make_shell(host).run(host, "echo fine", deadline=30, max_bytes=1000)
        assert isinstance(result, ProgramOutput), result
        assert (home.server.logins(), middle.logins(), inner.logins()) == (1, 1, 1)


async def test_an_old_server_needs_the_same_option_as_for_ssh(home: Home, make_shell: ShellFactory) -> None:
    host = make_host(home, **_old_server(home))
    failure = await make_shell(host).run(host, "echo fine", deadline=30, max_bytes=1000)
    assert isinstance(failure, HostFailure)
    assert "HostKeyAlgorithms +ssh-rsa" in failure.remedy
    home.configure("HostKeyAlgorithms +ssh-rsa\n")
    assert isinstance(await make_shell(host).run(host, "echo fine", deadline=30, max_bytes=1000), ProgramOutput)


async def test_configured_certificate_is_used_with_an_agent_key(
    home: Home, make_shell: ShellFactory, tmp_path: Path
) -> None:
    authority = keygen(tmp_path / "users")
    key = home.put_key("me", added=True)
    key.with_suffix(".pub").write_text(public_key(home.server.key))
    certificate = sign(authority, key, "-n", CURRENT_USER)
    key.unlink()
    home.configure(f"CertificateFile {certificate}\n")
    with sshd(tmp_path / "ca", options=f"TrustedUserCAKeys {authority.with_suffix('.pub')}") as server:
        host = make_host(home, port=server.port, known_hosts=str(server.known_hosts))
        assert isinstance(await make_shell(host).run(host, "echo fine", deadline=30, max_bytes=1000), ProgramOutput)


def _unauthorized_key(home: Home) -> dict[str, Any]:
    keygen(home.ssh / "id_ed25519")
    return {}


def _locked_default(home: Home) -> dict[str, Any]:
    home.put_key("id_ed25519", locked=True)
    keygen(home.ssh / "id_ecdsa", kind="ecdsa")
    return {}


def _security_key(home: Home) -> dict[str, Any]:
    """A hardware-backed key: the file holds only a handle, and only ssh-agent can prompt for a touch."""
    key = _SKEd25519Key.make_private((b"p" * 32, "ssh:", 1, b"handle", b""))
    home.write("id_ed25519_sk", key.export_private_key("openssh").decode())
    return _unauthorized_key(home)


def _writable_config(home: Home) -> dict[str, Any]:
    home.configure("IdentityFile /none\n")
    (home.ssh / "config").chmod(0o664)
    return _unauthorized_key(home)


def _default_user(home: Home) -> dict[str, Any]:
    home.put_key("id_ed25519")
    return {"user": None}


def _inventory_known_hosts(home: Home) -> dict[str, Any]:
    return {"known_hosts": str(home.write("empty", ""))}


def _host_key_alias(home: Home) -> dict[str, Any]:
    home.configure("HostKeyAlias w\n")
    return {}


def _no_host_key_check(home: Home) -> dict[str, Any]:
    home.write("known_hosts", "")
    home.configure("StrictHostKeyChecking no\nUserKnownHostsFile /dev/null\n")
    return {}


def _password_auth(home: Home) -> dict[str, Any]:
    home.server.stop()
    home.server.options = "PasswordAuthentication yes"
    home.server.start()
    return _unauthorized_key(home)


def _missing_user(home: Home) -> dict[str, Any]:
    return {**_password_auth(home), "user": "netdiag-to-be", "sudo": True}


# What prevents the login, the cause, and what the message must say about ssh.
LOGIN_FAILURE_CASES: dict[str, tuple[Callable[[Home], dict[str, Any]], FailureCause, str]] = {
    "a passphrase": (_locked_default, FailureCause.AUTH, "id_ed25519 cannot be used: it has a passphrase"),
    "a security key": (_security_key, FailureCause.AUTH, "id_ed25519_sk cannot be used: it is on a security key"),
    "a configuration that others may write": (_writable_config, FailureCause.AUTH, "ssh also rejects: chmod go-w"),
    "another default user": (_default_user, FailureCause.AUTH, f"`ssh` would log in as {CURRENT_USER}"),
    "passwords": (_password_auth, FailureCause.AUTH, "a password, but netdiag needs a key: ssh-copy-id"),
    "a user who is not there yet": (_missing_user, FailureCause.AUTH, "prints, which creates netdiag-to-be"),
    "a user who has no password yet": (
        _missing_user,
        FailureCause.AUTH,
        "a password; netdiag only supports public keys",
    ),
    "its own known hosts": (_inventory_known_hosts, FailureCause.HOST_KEY_UNKNOWN, "`ssh` knows this host from"),
    "another name in known_hosts": (_host_key_alias, FailureCause.HOST_KEY_UNKNOWN, "| sed 's/^[^ ]*/w/' >> "),
    "no check of host keys": (_no_host_key_check, FailureCause.HOST_KEY_UNKNOWN, "`ssh` would accept any key"),
}


@pytest.mark.parametrize("name", LOGIN_FAILURE_CASES)
async def test_a_failed_login_says_what_ssh_does_differently(name: str, home: Home, make_shell: ShellFactory) -> None:
    set_up, cause, expected_advice = LOGIN_FAILURE_CASES[name]
    host = make_host(home, **set_up(home))
    result = await make_shell(host).run(host, "true", deadline=30, max_bytes=1000)
    assert isinstance(result, HostFailure), result
    assert (result.cause, expected_advice in result.remedy) == (cause, True), result.remedy
    assert "Failed password" not in home.server.log()


async def test_advice_does_not_mention_ssh_if_ssh_would_also_fail(home: Home, make_shell: ShellFactory) -> None:
    host = make_host(home, **_unauthorized_key(home))
    result = await make_shell(host).run(host, "true", deadline=30, max_bytes=1000)
    assert isinstance(result, HostFailure)
    assert "`ssh`" not in result.remedy


async def test_missing_systemd_credential_advises_starting_the_service(home: Home, make_shell: ShellFactory) -> None:
    host = make_host(home, key="/run/credentials/netdiag.service/ssh-key")
    result = await make_shell(host).run(host, "true", deadline=30, max_bytes=1000)
    assert isinstance(result, HostFailure)
    assert result.remedy.startswith("start the bot (systemctl start netdiag.service)")


async def test_inventory_proxy_command_runs_only_if_the_inventory_is_trusted(
    home: Home, make_shell: ShellFactory
) -> None:
    home.put_key("id_ed25519")
    command = f"/usr/sbin/sshd -i -f {home.server.directory}/sshd_config"
    host = make_host(home, address="node.invalid", ssh_args=f"-o 'ProxyCommand={command}'",
                    known_hosts=public_key(home.server.host_key))  # fmt: skip
    failure = await make_shell(host).run(host, "true", deadline=30, max_bytes=1000)
    assert isinstance(failure, HostFailure)
    assert "does not run a ProxyCommand from the inventory" in failure.reason
    shell = HostShell(make_inventory(host), trusts_inventory=True)
    assert isinstance(await shell.run(host, "true", deadline=30, max_bytes=1000), ProgramOutput)
    await shell.close()


async def test_ciphers_are_fast_ones_unless_the_configuration_names_others(home: Home) -> None:
    home.put_key("id_ed25519")
    home.server.stop()
    home.server.options = "Ciphers +aes128-cbc"
    home.server.start()
    fast_cipher = "aes256-gcm@openssh.com"
    for config, cipher in {
        "": fast_cipher,
        "Ciphers +aes128-cbc": fast_cipher,
        "Ciphers aes128-cbc": "aes128-cbc",
    }.items():
        home.configure(config)
        host = make_host(home)
        shell = RemoteShell(make_inventory(host))
        assert isinstance(await shell.run(host, "echo fine", deadline=30, max_bytes=1000), ProgramOutput)
        connection = shell._links[host.name].connection
        assert connection is not None
        assert connection.get_extra_info("send_cipher") == cipher
        await shell.close()
