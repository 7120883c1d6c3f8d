"""`show services` and the leads agree with a real engine and with systemd, whatever the names are."""

import shlex

from tests.containers.engine import VOLUMES, Engine
from tests.machines.controller import Netdiag
from tests.safety.names import MARKER

HOSTILE_NAME = f"-a b\n= end\n$({MARKER}) <!channel> \x1b[2J"


def test_services_and_leads_agree_with_the_engine(engine: Engine, netdiag: Netdiag) -> None:
    engine.start("web", "serve 80")
    assert len(netdiag.diagnose(engine.machine)["leads"]) <= 1

    options = " ".join(f"-v {volume}" for volume in VOLUMES)
    label = shlex.quote(f"com.docker.compose.service={HOSTILE_NAME}")
    engine.cli(f"run --name job {options} app true")
    assert engine.run(f"{engine.program} run --name db --label {label} {options} app sh -c 'exit 3'").status == 3
    unit = engine.machine.sh(f"systemd-escape --suffix=service -- {shlex.quote(HOSTILE_NAME)}")
    engine.machine.run(f"systemd-run --wait --unit={shlex.quote(unit)} sh -c 'exit 4'")

    (host,) = netdiag.json("show", "box", "services")["hosts"]
    assert host["unread"] == []
    assert {row["name"]: row["state"] for row in host["rows"] if row["kind"] == "container"} == {
        engine.label("web"): "running",
        engine.label("job"): "exited",
        engine.label("db"): "failed",
    }
    assert (unit, "failed") in {(row["name"], row["state"]) for row in host["rows"]}

    leads = netdiag.diagnose(engine.machine)["leads"]
    for name in (unit, engine.label("db")):
        (lead,) = (lead for lead in leads if f"{name} " in lead["summary"])
        (host,) = netdiag.json(*shlex.split(lead["command"]))["hosts"]
        assert name in [row["name"] for row in host["rows"]]

    if engine.kind == "podman":
        engine.cli("kill web")
        engine.machine.wait_until("! pgrep -x conmon")
        (host,) = netdiag.json("show", "box", "services")["hosts"]
        assert host["unread"] == ["Podman could not be read completely"]


def test_tail_has_the_output_of_a_container(engine: Engine, netdiag: Netdiag) -> None:
    engine.machine.sh("echo 'allow private-reads' >>/etc/netdiag/limits")
    options = " ".join(f"-v {volume}" for volume in VOLUMES)
    engine.cli(f"run -d --name web {options} app sh -c 'echo serving, token=CANARY; sleep 600'")
    engine.run(f"{engine.program} run --name db {options} app sh -c 'echo no space left >&2; exit 3'")
    assert "serving, token=***" in netdiag.cli("tail", "box", engine.label("web")).stdout
    stopped = netdiag.cli("tail", "box", engine.label("db")).stdout
    assert ("found no log lines" if engine.kind == "rootless" else "no space left") in stopped


def test_the_log_search_reads_the_engine_s_own_format(engine: Engine, netdiag: Netdiag) -> None:
    """Docker writes JSON, and Podman's `k8s-file` driver writes CRI's format."""
    engine.start("shop", "get 127.0.0.1 9")
    engine.wait_for_requests("shop", "failed")
    (host,) = netdiag.json("show", "box", "logs", "refused")["hosts"]
    assert host["unread"] == []
    container_id = engine.inspect("shop", "{{.Id}}")
    counts = [row["count"] for row in host["rows"] if container_id[:12] in row["section"]]
    assert 5 <= sum(counts) <= len(engine.cli("logs shop").splitlines()), host
