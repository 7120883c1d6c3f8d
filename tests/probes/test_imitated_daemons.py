"""A process that a user named after a daemon is not trusted, and cannot displace the real one."""

import re

import pytest

from bot.core.visit.probe import Reading
from bot.probes import catalog, keepalived, keepalived_log
from tests.probes.imitated_daemons import DEFINE_START
from tests.probes.log_host import LogHost

pytestmark = pytest.mark.needs("namespaces")

MASTER_LINE = "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE"


@pytest.fixture
def host() -> LogHost:
    return LogHost("dash")


def read_keepalived(host: LogHost, imitations: int, lines: int = 0, seconds: int = 60) -> keepalived.KeepalivedFacts:
    """Start a user's imitations, whose files have that many more lines, and then root's daemon."""
    setup = rf"""{DEFINE_START}
        configure() {{ echo "vrrp_instance $1 {{"; yes 'priority 100' | head -n {lines}; echo '}}'; }}
        for name in $(seq -f imitation%g {imitations}) real; do
          configure $name >/srv/$name
          start $([ $name = real ] && echo 0 || echo 4242) /srv/keepalived -f /srv/$name
        done"""
    script, replacement_count = re.subn(r"MAX_READING_SECONDS=\d+", f"MAX_READING_SECONDS={seconds}", keepalived.SCRIPT)
    assert replacement_count
    variables = 'PLAN="keepalived $pid" SAMPLE=1 NETNS_SELF=$(stat -Lc %i /proc/self/ns/net)\n'
    text = host.run(setup, variables + script)
    return keepalived.parse([Reading(text, uptime=1.0), Reading(text, uptime=2.0)], {})


def test_an_instance_has_the_user_of_its_process(host: LogHost) -> None:
    assert {instance.name: instance.uid for instance in read_keepalived(host, 1).instances} == {
        "imitation1": 4242,
        "real": 0,
    }


def test_imitations_share_a_size_limit_that_does_not_apply_to_roots_daemon(host: LogHost) -> None:
    facts = read_keepalived(host, imitations=3, lines=6000)
    assert {instance.name for instance in facts.instances} == {"imitation1", "imitation2", "real"}


def test_imitations_share_a_time_limit_that_does_not_apply_to_roots_daemon(host: LogHost) -> None:
    assert [instance.name for instance in read_keepalived(host, imitations=1, seconds=0).instances] == ["real"]


def test_the_log_of_a_setuid_program_is_read_after_that_of_roots_daemon(host: LogHost) -> None:
    setup = f"""{DEFINE_START}
        install -m 4755 /bin/dash /srv/setuid
        for name in setuid real; do echo '{MASTER_LINE}' >/srv/$name.log; start 0 /srv/$name 7>>/srv/$name.log; done"""
    script = keepalived_log.SCRIPT.replace("centiseconds + 300", "centiseconds + 6000")  # for a busy machine
    assert re.findall(r"(?m)^-- \d+ /srv/(.*)", host.run(setup, f"PLAN=$pid\n{script}")) == ["real.log", "setuid.log"]


KUBE_PROXY = 'PLAN="$pid S"\n' + catalog()["kube_proxy"].script


@pytest.mark.parametrize(("user", "first_word"), [(0, "now"), (4242, "absent")])
def test_only_a_privileged_kube_proxy_makes_the_host_a_node(host: LogHost, user: int, first_word: str) -> None:
    assert host.run(f"{DEFINE_START}start {user} /srv/kube-proxy", KUBE_PROXY).split()[0] == first_word


def serve_metrics(host: LogHost, response: str, setup: str = "") -> list[str]:
    """Return the probe's metrics if a user answers on kube-proxy's port. Any other path has the metric 2."""
    server = f"""
import socket, threading
metric = b'kubeproxy_sync_proxy_rules_last_timestamp_seconds %d\\n'
def serve(server):
    while True:
        with server.accept()[0] as client:
            is_metrics = b'/metrics' in client.recv(1000)
            client.sendall({response} if is_metrics else b'HTTP/1.0 200 OK\\r\\n\\r\\n' + metric % 2)
threading.Thread(target=serve, args=[socket.create_server(('127.0.0.1', 10249))]).start()"""
    setup = (
        f'{DEFINE_START}{setup}\nip link set lo up; start_process 4242 server "{server}"; pid=; start 0 /srv/kube-proxy'
    )
    script = KUBE_PROXY.replace("-m 2 ", "-m 60 ").replace("-T 2 ", "-T 60 ")  # for a busy machine
    return re.findall(r"(?m)^metric at (.*)", host.run(setup, script))


@pytest.mark.needs("curl")
def test_only_a_few_metrics_from_kube_proxys_port_are_printed(host: LogHost) -> None:
    assert serve_metrics(host, r"b'HTTP/1.0 200 OK\r\n\r\n' + metric % 1 * 1000") == ["1"] * 8


@pytest.mark.needs("wget")
@pytest.mark.parametrize(("status", "metrics"), [("200 OK", ["1"]), ("302 Found", [])])
def test_wget_follows_no_redirect_from_kube_proxys_port(host: LogHost, status: str, metrics: list[str]) -> None:
    hide_curl = "for curl in $(type -aP curl); do mount --bind /dev/null $curl; done"
    response = rf"b'HTTP/1.0 {status}\r\nLocation: /other\r\n\r\n' + metric % 1"
    assert serve_metrics(host, response, hide_curl) == metrics


@pytest.mark.needs("busybox")
@pytest.mark.parametrize("status", ["200 OK", "302 Found"])
def test_busybox_reads_the_metrics_and_follows_no_redirect(host: LogHost, status: str) -> None:
    hide_tools = "for tool in $(type -aP curl wget); do mount --bind /dev/null $tool; done"
    response = rf"b'HTTP/1.0 {status}\r\nLocation: /other\r\n\r\n' + metric % 1"
    assert serve_metrics(host, response, hide_tools) == ["1"]


@pytest.mark.parametrize(
    ("arguments", "priority"), [("", "150"), ("-i standby", "90"), ("--config-id=standby", "90"), ("-nistandby", "90")]
)
def test_conditional_lines_follow_the_config_id_or_hostname(host: LogHost, arguments: str, priority: str) -> None:
    setup = f"""{DEFINE_START}
        printf 'vrrp_instance a {{\\n@web priority 150\\n@standby priority 90\\n}}\\n' >/srv/conf
        cp /bin/dash /srv/keepalived
        unshare --uts sh -c 'hostname web.example; exec /srv/keepalived -c "sleep 99; :" x -f /srv/conf {arguments}' &
        pid=$!; until grep -q keepalived /proc/$pid/comm; do sleep 0.05; done"""
    script = f'PLAN="keepalived $pid" SAMPLE=1\n{catalog()["keepalived"].script}'
    assert re.findall(r"(?m)^priority (.*)", host.run(setup, script)) == [priority]


def test_a_vrrp_socket_shows_a_keepalived_with_another_name(host: LogHost) -> None:
    setup = 'start_process 0 renamed "import socket; held = socket.socket(socket.AF_INET, socket.SOCK_RAW, 112)"'
    script = f"PLAN=keepalived SAMPLE=3\n{catalog()['keepalived'].script}"
    assert ["vrrp-socket" in host.run(item, script).splitlines() for item in (setup, ":")] == [True, False]


def read_qemu_options(host: LogHost, arguments: str) -> list[str]:
    """Return the options that the probe prints for a user's QEMU."""
    setup = f"""{DEFINE_START}
        mount -t tmpfs tmpfs /sys; mkdir -p /sys/class/net/tap0; touch /sys/class/net/tap0/tun_flags
        start 4242 /srv/qemu-system-x86 qemu {arguments}"""
    return re.findall(r"(?m)^-.*", host.run(setup, "PLAN=$pid\n" + catalog()["vhost"].script))


def test_only_known_keys_of_qemus_options_leave_the_host(host: LogHost) -> None:
    assert read_qemu_options(host, "-netdev tap,id=net0,password=s3cret,vhost=on") == ["-netdev tap,id=net0,vhost=on"]


def test_only_the_beginning_of_a_huge_command_line_of_qemu_is_read(host: LogHost) -> None:
    filler = "$(printf '%0100000d ' 1 2 3)"
    assert read_qemu_options(host, f"-name first {filler} -name last") == ["-name first"]
