"""The Docker snap and the rules of Docker 28 and 29, on a real kernel. dockerd is a mock."""

import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.mounts import mount_empty

pytestmark = pytest.mark.needs("root", "namespaces", "nft", "iptables-restore", "curl")

FILES = shlex.quote(str(Path(__file__).with_name("docker")))
PYTHON = shlex.quote(sys.executable)
SNAP_CONFIG = "/var/snap/docker/current/config/daemon.json"
# The snap's options are those of bin/dockerd-wrapper in canonical/docker-snap.
DOCKERD_OPTIONS = {
    "package": "--data-root=/var/lib/docker --pidfile=/run/docker.pid",
    "snap": "--data-root=/var/snap/docker/common/var-lib-docker --pidfile=/run/snap.docker/docker.pid "
    f"--config-file={SNAP_CONFIG}",
}
LOAD_RULES = {"28": f"iptables-restore {FILES}/28.iptables", "29": f"nft -f {FILES}/29.nft"}
UNSHARE = ("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc")
HOST = f"""
{mount_empty("/run", "/var")}
mount -t sysfs sysfs /sys
mkdir -p $(dirname {SNAP_CONFIG}) /var/log
[ $LAYOUT = snap ] || mkdir /run/docker
ip link set lo up
ip link add br-app up type bridge
ip address add 172.20.0.1/24 dev br-app
unshare --net {PYTHON} -c '
import pathlib, signal, socket
server = socket.create_server(("", 80))
pathlib.Path("/run/listening").touch()
signal.pause()' &
container=$!
{PYTHON} {FILES}/dockerd.py $OPTIONS $container 2>/dev/null &
until [ -S /run/docker.sock ] && [ -e /run/listening ]; do sleep 0.05; done
ip link add veth0 up master br-app type veth peer name eth0 netns $container
nsenter -t $container -n sh -ec 'ip link set eth0 up; ip address add 172.20.0.2/24 dev eth0'
"""


def ask(directory: Path, layout: str, commands: str, question: str) -> dict:
    netdiag = f"{PYTHON} -m bot {question} --format json --state {directory}"
    result = subprocess.run(
        [*UNSHARE, "sh", "-ec", f"{HOST}{commands}\n{netdiag}"],
        env=os.environ | {"LAYOUT": layout, "OPTIONS": DOCKERD_OPTIONS[layout], "NETDIAG_WINDOW": "0.5"},
        cwd=directory,
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.stdout, result.stderr
    return json.loads(result.stdout)


def diagnose(directory: Path, layout: str, commands: str) -> dict:
    (host,) = ask(directory, layout, commands, "diagnose localhost containers")["hosts"]
    return host


@pytest.mark.parametrize(("layout", "rules"), [("package", "29"), ("snap", "28")])
def test_a_published_port_with_its_rules_is_healthy(tmp_path: Path, layout: str, rules: str) -> None:
    host = diagnose(tmp_path, layout, LOAD_RULES[rules])
    assert (host["status"], host["findings"], host["undecided"]) == ("ok", [], [])


@pytest.mark.parametrize(("layout", "unit"), [("package", "docker"), ("snap", "snap.docker.dockerd")])
def test_missing_rules_are_found_and_the_advice_names_the_right_unit(tmp_path: Path, layout: str, unit: str) -> None:
    (finding,) = diagnose(tmp_path, layout, ":")["findings"]
    assert f"systemctl restart {unit} " in json.dumps(finding)


def test_the_snaps_own_configuration_can_turn_the_rules_off(tmp_path: Path) -> None:
    host = diagnose(tmp_path, "snap", f"""echo '{{"iptables": false}}' >{SNAP_CONFIG}""")
    assert (host["status"], host["findings"]) == ("ok", [])


def test_a_policy_of_iptables_is_not_mistaken_for_missing_rules_of_the_nftables_backend(tmp_path: Path) -> None:
    commands = f"""{LOAD_RULES["29"]}; iptables -P FORWARD DROP; sysctl -qw net.ipv4.ip_forward=1
        nsenter -t $container -n ip route add default via 172.20.0.1
        ip link add uplink up type veth peer name unused; ip link set unused up
        ip address add 10.1.0.1/24 dev uplink
        echo 'hosts: {{docker-1: {{address: localhost, transport: local}}}}' >hosts.yaml
        echo 'people: {{root: {{terminal: root}}}}' >policy.yaml"""
    report = ask(tmp_path, "package", commands, "path docker-1/web 10.1.0.2:80 --inventory .")
    assert "policy DROP" in report["summary"]
