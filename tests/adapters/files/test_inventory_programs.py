"""Tests dynamic inventories, and the advice in every inventory error message."""

import subprocess
import sysconfig
from pathlib import Path

import pytest

from bot.adapters.files.inventory import load_inventory, programs
from bot.core.errors import ConfigError

ANSIBLE_INVENTORY = Path(sysconfig.get_path("scripts"), "ansible-inventory")
# test_inventory_layouts.py runs the real `ansible`.
FAKE_ANSIBLE = """#!/bin/sh
echo 'web1 | SUCCESS => {
    "msg": {"ansible_user": "b3Bz", "ansible_host": "MTkyLjAuMi45", "ansible_port": null}
}
web2 | FAILED! => {
    "msg": "no vault secrets found"
}'
exit 2
"""
PLUGIN = "plugin: amazon.aws.aws_ec2\nregions: [eu-central-1]\ngroups: {web: tags.web is defined}\n"
BUILT_IN_PLUGIN = """
plugin: ansible.builtin.generator
hosts: {name: "web{{ number }}", parents: [{name: cloud}]}
layers: {number: ["1"]}
"""


@pytest.fixture
def directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A project directory, on a machine without Ansible."""
    (tmp_path / "bin").mkdir()
    monkeypatch.setenv("PATH", f"{tmp_path}/bin:/usr/bin:/bin")
    monkeypatch.chdir(tmp_path)
    return tmp_path


def write(file: Path, text: str) -> Path:
    file.write_text(text)
    file.chmod(0o755 if text.startswith("#!") else 0o644)
    return file


@pytest.mark.integration
def test_plugin_inventory_uses_ansible_or_suggests_an_export_command(directory: Path) -> None:
    file = write(directory / "generator.yml", BUILT_IN_PLUGIN)
    with pytest.raises(ConfigError, match="Install ansible-core, or run it elsewhere: ") as refusal:
        load_inventory(file)
    command = str(refusal.value).rpartition("elsewhere: ")[2]
    (directory / "bin/ansible-inventory").symlink_to(ANSIBLE_INVENTORY)
    subprocess.run(command, shell=True, check=True, stdin=subprocess.DEVNULL)
    (directory / "bin/ansible-inventory").rename(directory / "gone")
    assert load_inventory(Path("hosts.json")).groups == {"cloud": ("web1",)}

    (directory / "gone").rename(directory / "bin/ansible-inventory")
    inventory = load_inventory(file)
    assert (inventory.groups, inventory.sources) == ({"cloud": ("web1",)}, {str(file): "ansible-inventory"})


def test_ansible_error_is_reported_when_a_plugin_fails(directory: Path) -> None:
    write(directory / "bin/ansible-inventory", "#!/bin/sh\necho '[ERROR]: no credentials' >&2\nexit 1\n")
    with pytest.raises(ConfigError, match=r"but ansible-inventory failed with status 1: \[ERROR\]: no credentia"):
        load_inventory(write(directory / "aws_ec2.yml", PLUGIN))


def test_vault_and_lookup_values_are_evaluated_by_ansible(directory: Path) -> None:
    secret = "$ANSIBLE_VAULT;1.1;AES256"
    address = "{{ lookup('dig', 'web1') }}"
    file = write(
        directory / "hosts.yml",
        f"all:\n  hosts:\n    web1: {{ansible_user: !vault '{secret}', ansible_host: \"{address}\"}}\n"
        f"    web2: {{ansible_user: !vault '{secret}'}}\n    web3: {{ansible_user: root}}\n",
    )
    without_ansible = load_inventory(file)
    assert list(without_ansible.hosts) == ["web3"]
    assert [note.rpartition("; ")[2] for note in without_ansible.notes] == [
        "set netdiag_address next to it", "set netdiag_user next to it",
    ]  # fmt: skip
    write(directory / "bin/ansible", FAKE_ANSIBLE)
    inventory = load_inventory(file)
    assert {host.name: (host.user, host.address) for host in inventory.hosts.values()} == {
        "web1": ("ops", "192.0.2.9"),
        "web3": ("root", "web3"),
    }
    assert inventory.notes[0] == "web2: Ansible cannot evaluate its variables either: no vault secrets found"
    file.write_text(file.read_text().replace("web2: {", "web2: {netdiag_user: ops, "))
    assert load_inventory(file).hosts["web2"].user == "ops"


def test_script_without_meta_is_called_once_per_host(directory: Path) -> None:
    text = '#!/bin/sh\ncase $1 in --list) echo \'{"web": ["a", "b"]}\';; *) echo "{\\"ansible_port\\": 2$#2}";; esac\n'
    hosts = load_inventory(write(directory / "inventory.sh", text)).hosts
    assert {name: host.port for name, host in hosts.items()} == {"a": 222, "b": 222}


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("#!/bin/sh\necho no credentials >&2\nexit 3\n", "inventory.sh failed with status 3: no credentials"),
        ("#!/bin/sh\necho hello\n", "its output is not JSON"),
        ("#!/bin/sh\nsleep 9 & wait\n", "inventory.sh timed out after 0 s"),
        ("#!/bin/sh\nwhile :; do echo '                                        '; done\n", "printed more than 0 MB"),
        ("#!/bin/sh\nexec yes >&2\n", "printed more than 0 MB"),
        ("#!/no/such/shell\n", "cannot be run"),
    ],
)
def test_failing_inventory_script_raises_a_config_error(
    text: str, expected: str, directory: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(programs, "TIMEOUT_SECONDS", 0.4)
    monkeypatch.setattr(programs, "MAX_OUTPUT", 10_000)
    with pytest.raises(ConfigError, match=expected):
        load_inventory(write(directory / "inventory.sh", text))


def test_world_writable_or_non_executable_script_is_not_run(directory: Path) -> None:
    script = write(directory / "inventory.sh", '#!/bin/sh\necho \'{"web": {"hosts": ["web1"]}, "_meta": {}}\'\n')
    for mode, advice in ((0o757, "chmod o-w"), (0o644, "chmod [+]x")):
        script.chmod(mode)
        with pytest.raises(ConfigError, match=f"run {advice}") as refusal:
            load_inventory(script)
        subprocess.run(str(refusal.value).rpartition("run ")[2].split(" "), check=True)
        assert list(load_inventory(script).hosts) == ["web1"]


def test_network_device_is_accepted_with_an_explicit_ssh_transport(directory: Path) -> None:
    file = write(directory / "hosts", "[white]\nsw1 ansible_network_os=cumulus\n")
    with pytest.raises(ConfigError, match="if it is Linux, set netdiag_transport=ssh"):
        load_inventory(file)
    assert list(load_inventory(write(file, f"{file.read_text()}[white:vars]\nnetdiag_transport=ssh\n")).hosts) == [
        "sw1"
    ]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "hosts:\n\tweb1: {}\n",
            "hosts.yaml:2: invalid YAML: column 1 has a tab, but YAML must be indented with spaces",
        ),
        ("hosts:\u00a0{web1: {}}\n", "hosts.yaml:1: .* has U\\+00A0, which only looks like a space"),
        ("hosts:\n  web1:\u00a0{}\n", "hosts.yaml:2: .* has U\\+00A0, which only looks like a space"),
        ("hosts:\n\u00a0 web1: {port: 22\u00a0}\n", "hosts.yaml:2: .* has U\\+00A0"),
    ],
)
def test_tab_or_non_breaking_space_is_named_in_the_error(text: str, expected: str, directory: Path) -> None:
    with pytest.raises(ConfigError, match=expected):
        load_inventory(write(directory / "hosts.yaml", text))
    fixed = text.replace("\t", "  ").replace("\u00a0", " ")
    assert list(load_inventory(write(directory / "hosts.yaml", fixed)).hosts) == ["web1"]
