"""A socket leak and an accept queue overflow in a container are diagnosed and fixed, through the gate."""

from tests.containers.advice import LIMITS_FILE, Report, approve, find_step, only_cause, quoted_code
from tests.containers.engine import ROOTLESS_USER, VOLUMES, WORKLOAD, Engine
from tests.containers.site import only
from tests.machines.clients import clients
from tests.machines.controller import Netdiag

LEAKED_SOCKETS = 300
CLOSING_CLIENT_SCRIPT = f"""
import socket
for _ in range({LEAKED_SOCKETS}):
    with socket.create_connection(("127.0.0.1", 80)) as client:
        client.sendall(b"GET /export HTTP/1.0\\r\\n\\r\\n")
        client.recv(100)
"""
SHORT_QUEUE = "net.core.somaxconn=128"


def leak(engine: Engine, name: str) -> None:
    engine.wait_for_listener(name, 80)
    engine.machine.sh(f"nsenter -t {engine.inspect(name, '{{.State.Pid}}')} -n python3 -", stdin=CLOSING_CLIENT_SCRIPT)
    assert count_leaked(engine, name) == LEAKED_SOCKETS


def count_leaked(engine: Engine, name: str) -> int:
    return len(engine.cli(f"exec {name} ss -Htn state close-wait").splitlines())


def allow(engine: Engine, *rules: str) -> None:
    engine.machine.write(LIMITS_FILE, "".join(f"allow {rule}\n" for rule in ("read", *rules)))


def request_restart(netdiag: Netdiag, container: str) -> Report:
    result = netdiag.cli("propose", "box", "container.restart", f"container={container}", "--reason=test")
    assert result.status == 0, result.text
    return approve(netdiag, netdiag.pending()[0]["change"])


def assert_served(engine: Engine, port: int, rate: int = 20) -> None:
    with clients(engine.machine, port, rate=rate) as load:
        tally = load.measure(4)
    assert (bool(tally.ok), tally.failed) == (True, 0), tally


def test_socket_leak_is_fixed_by_an_allowed_container_restart(engine: Engine, netdiag: Netdiag) -> None:
    label = engine.label("api")
    engine.cli("network create shop")
    engine.start("api", "leak 80", "--network shop -p 8080:80")
    leak(engine, "api")
    allow(engine, "container.restart host other")
    report = netdiag.diagnose(engine.machine, "socket-fds")
    assert only_cause(report)["harm"] == f"{label} is leaking sockets"
    assert f"`allow container.restart host {label}`" in report["proposals"][0]["refused"]

    allow(engine, f"container.restart host {label}")
    (proposal,) = netdiag.diagnose(engine.machine, "socket-fds")["proposals"]
    assert (proposal["action"], proposal["with"]) == ("container.restart", {"container": label})
    with clients(engine.machine, 8080, rate=5):
        result = approve(netdiag, proposal["change"])
    assert (result["state"], result["effect"]) == ("done", "resolved"), result
    assert count_leaked(engine, "api") == 0
    engine.machine.sh("loginctl terminate-user netdiag || :")  # the container must not depend on netdiag's login
    assert_served(engine, 8080)


@only("podman", "rootless")
def test_a_quadlet_container_is_restarted_through_its_unit(engine: Engine, netdiag: Netdiag) -> None:
    """`podman restart` would make systemd remove the container."""
    volumes = "".join(f"Volume={volume}\n" for volume in VOLUMES)
    unit = f"[Container]\nImage=app\nContainerName=api\nPublishPort=8080:80\nExec={WORKLOAD} serve 80\n{volumes}"
    directory, manager = ("users/", "--user") if engine.kind == "rootless" else ("", "--system")
    engine.machine.write(f"/etc/containers/systemd/{directory}api.container", unit)
    engine.machine.sh("systemd-run -p Wants=network-online.target -r true")  # Quadlet waits for it
    engine.sh(f"systemctl {manager} daemon-reload; systemctl {manager} start api")
    old_container_id = engine.inspect("api", "{{.Id}}")
    allow(engine, "container.restart host")
    assert request_restart(netdiag, engine.label("api"))["state"] == "done"
    assert engine.inspect("api", "{{.Id}}") != old_container_id
    assert_served(engine, 8080)


@only("rootless")
def test_a_rootless_restart_runs_the_users_programs_as_that_user(engine: Engine, netdiag: Netdiag) -> None:
    engine.sh("""
        printf '#!/bin/sh\\ntouch /tmp/ran; exec /usr/bin/crun "$@"\\n' >crun; chmod +x crun
        mkdir -p .config/containers
        printf '[engine.runtimes]\\ncrun = ["%s/crun"]\\n' "$HOME" >.config/containers/containers.conf
    """)
    engine.start("api", "serve 80")
    engine.machine.sh("rm /tmp/ran")
    allow(engine, "container.restart host")
    assert request_restart(netdiag, engine.label("api"))["state"] == "done"
    assert engine.machine.sh("stat -c %U /tmp/ran") == ROOTLESS_USER


@only("docker")
def test_restart_fails_if_the_container_exits_again(engine: Engine, netdiag: Netdiag) -> None:
    crash = "[ -e /started ] && { sleep 1; exit 1; }; touch /started; exec sleep 900"
    engine.cli(f"run -d --name api --stop-timeout 1 -v /usr:/usr:ro app sh -c '{crash}'")
    allow(engine, "container.restart host api")
    result = request_restart(netdiag, engine.inspect("api", "{{.Id}}")[:12])
    assert result["state"] == "failed"
    assert "api exited within 5 s" in result["reason"]


def test_containers_that_share_a_network_are_restarted_with_its_owner(engine: Engine, netdiag: Netdiag) -> None:
    engine.start("vpn", "serve 81", "-p 8080:80 -p 8081:81")
    engine.start("api", "serve 80", "--network container:vpn")
    allow(engine, "container.restart host")
    assert request_restart(netdiag, engine.label("vpn"))["state"] == "done"
    assert_served(engine, 8080)

    engine.sh(f"{engine.program} stop vpn; sleep 3; {engine.program} start vpn")  # pasta releases its ports late
    report = netdiag.diagnose(engine.machine)
    assert only_cause(report)["id"] == "container-network-abandoned"
    (proposal,) = report["proposals"]
    with clients(engine.machine, 8080, rate=5):
        assert approve(netdiag, proposal["change"])["effect"] == "resolved"
    assert_served(engine, 8080)


def test_a_restart_resets_a_sysctl_that_was_set_at_runtime(engine: Engine) -> None:
    """This is why netdiag never offers sysctl.set followed by a restart for such a container."""
    engine.start("web", "serve 80", f"--sysctl {SHORT_QUEUE}")
    engine.machine.sh(f"nsenter -t {engine.inspect('web', '{{.State.Pid}}')} -n sysctl -w net.core.somaxconn=4096")
    engine.cli("restart web")
    assert engine.cli("exec web sysctl -n net.core.somaxconn") == "128"


def diagnose_overflow(engine: Engine, netdiag: Netdiag, label: str) -> Report:
    with clients(engine.machine, 8080, rate=150) as load:
        assert load.measure(3).failed or engine.kind == "rootless"  # its port forwarder completes the handshake
        report = netdiag.diagnose(engine.machine, "listen-queue")
    finding = only_cause(report)
    assert finding["id"] == "accept-queue-overflow"
    assert finding["harm"].startswith(f"{label} is dropping connections")
    return report


def assert_no_overflow(engine: Engine, name: str) -> None:
    counter_command = f"exec {name} nstat -asz TcpExtListenOverflows"
    initial_overflows = engine.cli(counter_command)
    assert_served(engine, 8080, rate=150)
    assert engine.cli(counter_command) == initial_overflows


def test_overflow_is_fixed_by_the_advised_option(engine: Engine, netdiag: Netdiag) -> None:
    allow(engine, "container.restart host", "sysctl.set anywhere")
    engine.start("web", "stall 80", f"--sysctl {SHORT_QUEUE} -p 8080:80")
    engine.wait_for_listener("web", 80)
    report = diagnose_overflow(engine, netdiag, engine.label("web"))
    assert report["proposals"] == []
    option = quoted_code(find_step(only_cause(report), f"Recreate {engine.label('web')}"))
    engine.start("web", "stall 80", f"{option} -p 8080:80")
    engine.wait_for_listener("web", 80)
    assert_no_overflow(engine, "web")


@only("docker")
def test_overflow_is_fixed_by_the_advised_compose_setting(engine: Engine, netdiag: Netdiag) -> None:
    allow(engine, "container.restart host", "sysctl.set anywhere")
    engine.compose("shop", {"web": {"command": f"{WORKLOAD} stall 80", "ports": ["8080:80"], "sysctls": [SHORT_QUEUE]}})
    engine.wait_for_listener("shop-web-1", 80)
    report = diagnose_overflow(engine, netdiag, "shop-web-1")
    assert report["proposals"] == []
    engine.follow_compose_step(find_step(only_cause(report), "Compose service web"))
    engine.wait_for_listener("shop-web-1", 80)
    assert_no_overflow(engine, "shop-web-1")


def test_overflow_in_the_host_namespace_is_fixed_with_one_approval(engine: Engine, netdiag: Netdiag) -> None:
    allow(engine, f"container.restart host {engine.label('web')}", "sysctl.set host net.core.somaxconn")
    engine.machine.sh(f"sysctl -w {SHORT_QUEUE}")
    engine.start("web", "stall 8080", "--network host")
    engine.wait_for_listener("web", 8080)
    (proposal,) = diagnose_overflow(engine, netdiag, engine.label("web"))["proposals"]
    assert approve(netdiag, proposal["change"])["state"] == "done"
    assert_no_overflow(engine, "web")
