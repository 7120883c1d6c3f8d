"""Restart counts, health verdicts and crash loops are those of the real engines. Verdicts also verify a restart."""

from bot.core.visit.probe import Reading
from bot.core.visit.recording import load_recording
from bot.probes import container_engine
from tests.containers.advice import LIMITS_FILE, approve
from tests.containers.engine import Engine
from tests.machines.controller import Netdiag
from tests.support.waiting import wait_until

HEALTH_CHECK = "--health-cmd 'test -e /srv/healthy' --health-interval 1s --health-retries 1"


def read_states(engine: Engine, netdiag: Netdiag) -> dict[str, tuple[int | None, str]]:
    """The restarts and health of each container."""
    recording = load_recording(netdiag.cli("record", engine.machine.name, "containers", "--raw").stdout)
    facts = container_engine.parse([Reading(recording.probes["container_engine"][-1].text)], {})
    assert facts.unseen == []
    return {container.name: (container.restarts, container.health) for container in facts.containers}


def wait_for(engine: Engine, container: str, state: str) -> None:
    template = "{{.RestartCount}} {{.State.Health.Status}}"
    wait_until(lambda: engine.inspect(container, template) == state, f"{container} to be {state}", seconds=60)


def test_restarts_and_health_follow_the_engine(engine: Engine, netdiag: Netdiag) -> None:
    engine.start("plain", "serve 80")
    engine.start("shop", "serve 80", f"--restart always {HEALTH_CHECK} --health-start-period 1h")
    engine.start("sick", "serve 80", "--health-cmd false --health-interval 1s --health-retries 1")
    wait_for(engine, "sick", "0 unhealthy")
    assert read_states(engine, netdiag) == {"plain": (0, ""), "shop": (0, "starting"), "sick": (0, "unhealthy")}

    engine.machine.sh("touch /srv/healthy")
    wait_for(engine, "shop", "0 healthy")
    assert read_states(engine, netdiag)["shop"] == (0, "healthy")

    engine.machine.sh("mv /usr/bin/curl /usr/bin/curl.off")
    assert read_states(engine, netdiag)["shop"] == (0, "healthy")

    engine.cli("pause shop")
    assert read_states(engine, netdiag)["shop"] == (0, "")
    engine.cli("unpause shop")

    engine.machine.sh(f"kill -KILL {engine.inspect('shop', '{{.State.Pid}}')}; rm /srv/healthy")
    wait_for(engine, "shop", "1 starting")
    assert read_states(engine, netdiag)["shop"] == (1, "starting")

    engine.cli("stop -t 0 shop")
    assert read_states(engine, netdiag)["shop"] == (1, "")
    engine.cli("start shop")
    assert read_states(engine, netdiag)["shop"] == (0, "starting")


def test_a_restart_is_verified_by_the_checks_of_its_container(engine: Engine, netdiag: Netdiag) -> None:
    engine.machine.write(LIMITS_FILE, "allow read\nallow container.restart host\nallow connect anywhere 127.0.0.1\n")
    checks = '{web: {url: "http://127.0.0.1:8080/"}, other: {url: "http://127.0.0.1:8081/"}}'
    netdiag.controller.sh(f"echo 'expect: {{http: {checks}}}' >>{netdiag.directory}/inventory/hosts.yaml")
    engine.machine.sh("touch /srv/healthy")
    engine.start("shop", "serve 80", f"-p 8080:80 {HEALTH_CHECK}")
    wait_for(engine, "shop", "0 healthy")
    label = engine.label("shop")

    def request() -> str:
        netdiag.cli("propose", "box", "container.restart", f"container={label}", "--reason=test")
        return netdiag.pending()[0]["change"]

    result = approve(netdiag, request())
    assert result["effect_note"].endswith(f"Health check of {label}: healthy. HTTP check web: status 200."), result

    started = engine.inspect("shop", "{{.State.Pid}}")
    engine.machine.sh(f"systemd-run sh -c 'while kill -0 {started}; do sleep 0.1; done; rm /srv/healthy'")
    netdiag.program = "NETDIAG_READY_TIMEOUT=10 netdiag"
    result = approve(netdiag, request())
    assert (result["effect"], "is failing its health check" in result["effect_note"]) == ("down", True), result


def test_only_a_container_that_keeps_failing_is_in_a_crash_loop(engine: Engine, netdiag: Netdiag) -> None:
    commands = {"crashing": "sleep 4; exit 3", "periodic": "sleep 4"}
    for name, command in commands.items():
        engine.cli(f"run -d --name {name} -v /usr:/usr:ro --restart always app sh -c '{command}'")
    engine.start("steady", "serve 80", "--restart always")
    engine.machine.sh(f"kill -KILL {engine.inspect('steady', '{{.State.Pid}}')}")
    wait_until(
        lambda: all(int(engine.inspect(name, "{{.RestartCount}}")) > 3 for name in commands), "restarts", seconds=90
    )
    host = netdiag.diagnose(engine.machine)
    (finding,) = host["findings"]
    assert (finding["id"], finding["scope"]["container"]) == ("crash-loop", engine.label("crashing"))
    assert finding["summary"].endswith("(status 3)")
    assert (host["undecided"], host["proposals"]) == ([], [])
