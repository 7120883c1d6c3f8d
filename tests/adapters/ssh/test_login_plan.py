"""Tests that netdiag plans a login as OpenSSH does, by comparing it with `ssh -G`."""

import shlex
import subprocess
from collections.abc import Mapping
from pathlib import Path

import pytest
import yaml

from bot.adapters.ssh.client_config import ClientOptions
from bot.adapters.ssh.plan import LoginPlan, LoginPlanner
from bot.core.hosts.host import Host
from bot.core.hosts.ssh_arguments import parse_destination, parse_ssh_arguments

DATA = yaml.load(Path(__file__).with_name("configurations.yaml").read_text("utf-8"), yaml.CSafeLoader)
KNOWN_HOSTS = ("~/.ssh/known_hosts", "~/.ssh/known_hosts2")

CASES = [
    pytest.param(case["config"], words, id=f"{name}: {words}")
    for name, case in DATA["configurations"].items()
    for words in case["ssh"]
]


def read_ssh_options(config: Path, words: str) -> dict[str, list[str]]:
    """What `ssh -G` prints, by option."""
    argv = ["ssh", "-G", "-F", str(config), *shlex.split(words)]
    result = subprocess.run(argv, capture_output=True, text=True, stdin=subprocess.DEVNULL, check=False)
    assert result.returncode == 0, result.stderr
    values_by_option: dict[str, list[str]] = {}
    for line in result.stdout.splitlines():
        key, _, value = line.partition(" ")
        values_by_option.setdefault(key, []).append(value)
    return values_by_option


def plan_login(config: Path, words: str) -> LoginPlan:
    """The same login from an inventory that has only these arguments."""
    *arguments, name = shlex.split(words)
    host = Host(name="x", address=name, ssh_args=f"-F {config} {shlex.join(arguments)}")
    return LoginPlanner(trusts_inventory=True).plan(host)


def format_proxy_jump(options: ClientOptions) -> list[str]:
    text = options.get_text("proxyjump")
    return [",".join(str(parse_destination(hop)) for hop in text.split(","))] if text not in ("", "none") else []


@pytest.mark.needs("ssh")
@pytest.mark.parametrize(("text", "words"), CASES)
def test_a_login_is_planned_as_ssh_plans_it(
    text: str, words: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SOCK", "/sock")
    for file, included in DATA["files"].items():
        (tmp_path / file).parent.mkdir(exist_ok=True)
        (tmp_path / file).write_text(included)
    config = tmp_path / "config"
    config.write_text(text.replace("FOLDER", str(tmp_path)))
    words = words.replace("FOLDER", str(tmp_path))
    ssh_options = read_ssh_options(config, words)
    login_plan = plan_login(config, words)
    options = login_plan.options
    user = options.get_text("user") or options.machine.user
    known_hosts = options.get("userknownhostsfile")
    files = known_hosts.words if known_hosts else KNOWN_HOSTS

    def texts(option: str) -> list[str]:
        return [value.text for value in options.get_all(option)]

    expected: Mapping[str, list[str]] = {
        "hostname": [login_plan.host.address.lower()],
        "port": [str(login_plan.host.port)],
        "user": [user],
        "identityfile": texts("identityfile") or ssh_options["identityfile"],
        "certificatefile": texts("certificatefile"),
        "identitiesonly": ["yes" if options.get_text("identitiesonly") == "yes" else "no"],
        "identityagent": [options.expand_file(text) if "~" in text else text for text in texts("identityagent")],
        "hostkeyalias": texts("hostkeyalias"),
        "proxyjump": format_proxy_jump(options),
        "proxycommand": [text for text in texts("proxycommand") if text != "none"],
        "userknownhostsfile": [" ".join(options.expand_file(word) for word in files)],
        "addressfamily": texts("addressfamily") or ["any"],
        "bindaddress": texts("bindaddress"),
    }
    assert {option: ssh_options.get(option, []) for option in expected} == expected
    assert not login_plan.ignored


PROJECT_SSH_CONFIG = """\
Host 10.0.*
 ProxyCommand ssh -F project.cfg -W %h:%p -i /k bastion
Host bastion
 HostName 203.0.113.9
 User jump
"""


def test_project_ssh_config_also_applies_to_its_jump_host(tmp_path: Path) -> None:
    (tmp_path / "project.cfg").write_text(PROJECT_SSH_CONFIG)
    planner = LoginPlanner()
    target_plan = planner.plan(Host(name="web", address="10.0.0.1", ssh_args=f"-F {tmp_path}/project.cfg"))
    jump = planner.plan(planner.plan_jump_host(target_plan, {}), target_plan=target_plan)
    assert (jump.host.address, jump.host.user, jump.host.port, jump.keys) == ("203.0.113.9", "jump", 22, ("/k",))


def test_inventory_jump_host_keeps_its_settings_except_user_and_port() -> None:
    planner = LoginPlanner("none")
    bastion = Host(name="bastion", address="192.0.2.1", user="ops", key="/k")
    target_plan = planner.plan(Host(name="web", address="10.0.0.1", jump="root@192.0.2.1:2222"))
    jump = planner.plan_jump_host(target_plan, {"bastion": bastion, "192.0.2.1": bastion})
    assert (jump.name, jump.user, jump.port, jump.key) == ("bastion", "root", 2222, "/k")


@pytest.mark.parametrize("separator", [" ", "=", " = ", "\t"])
def test_option_value_keeps_its_equals_signs(separator):
    arguments = parse_ssh_arguments(f"-o 'ProxyCommand{separator}ssh -o Port=22 bastion'")
    assert arguments.get("proxycommand") == "ssh -o Port=22 bastion"
