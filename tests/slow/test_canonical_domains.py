"""`CanonicalDomains` selects the same host as it does for ssh. The names come from /etc/hosts."""

import json
from pathlib import Path

import pytest

from tests.slow.capped import run_netdiag, write

pytestmark = pytest.mark.needs("root")

HOSTS = "127.0.0.1 web.b.example. db.eu.a.example. a.b.c.a.example.\n"
CONFIG = "CanonicalDomains a.example b.example\nHost *.b.example\n Port 2222\nHost alias\n HostName web\n"
MOUNT_HOSTS_FILE = "mount --bind hosts /etc/hosts"


def prepare(directory: Path, name: str, options: str) -> None:
    write(directory / "hosts", HOSTS)
    write(directory / ".ssh/config", f"{options.replace(';', chr(10))}\n{CONFIG}")
    write(directory / "inventory/hosts.yaml", f"hosts: {{{name}: }}\n")


@pytest.mark.parametrize(
    ("name", "options", "address", "port"),
    [
        ("web", "CanonicalizeHostname yes", "web.b.example", 2222),
        ("alias", "CanonicalizeHostname yes", "web.b.example", 2222),
        ("db.eu", "CanonicalizeHostname yes", "db.eu.a.example", 22),
        ("a.b.c", "CanonicalizeHostname yes", "a.b.c", 22),
        ("a.b.c", "CanonicalizeHostname yes;CanonicalizeMaxDots 2", "a.b.c.a.example", 22),
        ("other", "CanonicalizeHostname yes", "other", 22),
        ("web", "CanonicalizeHostname no", "web", 22),
        ("web", "CanonicalizeHostname yes;ProxyJump gate", "web", 22),
        ("web", "CanonicalizeHostname always;ProxyJump gate", "web.b.example", 2222),
    ],
)
def test_the_host_is_the_one_that_ssh_chooses(name: str, options: str, address: str, port: int, tmp_path: Path) -> None:
    prepare(tmp_path, name, options)
    dump_ssh_config = f"{MOUNT_HOSTS_FILE}; ssh -G -F .ssh/config {name} >theirs 2>/dev/null"
    netdiag_host = json.loads(
        run_netdiag(tmp_path, "inventory", "show", name, "--format", "json", before=dump_ssh_config).text
    )
    ssh_options = dict(line.partition(" ")[::2] for line in (tmp_path / "theirs").read_text().splitlines())
    assert (ssh_options["hostname"], int(ssh_options["port"])) == (address, port)
    assert f'"address": "{address}", "port": {port}' in json.dumps(netdiag_host)


def test_without_a_fallback_an_unknown_name_is_refused(tmp_path: Path) -> None:
    prepare(tmp_path, "other", "CanonicalizeHostname yes;CanonicalizeFallbackLocal no")
    result = run_netdiag(tmp_path, "run", "other", "clock", before=MOUNT_HOSTS_FILE)
    assert "cannot resolve other.a.example or other.b.example" in result.text
