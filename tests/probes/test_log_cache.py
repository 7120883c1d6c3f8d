"""The search reports the errors in a file that was read for a server or for keepalived, without reading it again."""

import re
from collections import Counter
from shlex import quote

import pytest

from bot.core.visit.program import compose_program, with_dependencies
from bot.probes import catalog, keepalived_log
from tests.probes.log_host import MASTER_LOG_LINE, PATIENT_READER, LogHost
from tests.shells import EACH_SYSTEM

pytestmark = pytest.mark.needs("namespaces")

# A reader may not write to a file, so each read leaves a symlink to the log's name.
RECORD_READS = """
    mkdir -m 1777 /run/reads; rm -f /run/bin/tail
    cat >/run/bin/tail <<'END'; chmod 755 /run/bin/tail
#!/bin/dash
if [ "$1" = -c ]; then log=$(readlink -f "${3:-/proc/self/fd/0}"); ln -s -- "${log##*/}" /run/reads/$$; fi
exec /usr/bin/tail "$@"
END
"""
KEEPALIVED_SCRIPT = keepalived_log.SCRIPT.replace("MAX_READING_SECONDS=3", "MAX_READING_SECONDS=60")
FOR_SERVERS = 'for server in $pid; do add_failing_server 1 "$server"; done'
FOR_KEEPALIVED = "{ CARRY=$(PLAN=$pid sh /run/keepalived.sh 4>&1 >&3); } 3>&1"
SANDBOX = "import ctypes; assert ctypes.CDLL(None).unshare(0x20000) == 0; os.setgid(4242); os.setuid(4242)"
VRRP_SYSLOG = """
    echo 'Nov 21 15:20:25 gw Keepalived_vrrp[7]: (VI_1) Entering BACKUP STATE' >/var/log/syslog
    write_log 0 /var/log/syslog; start_process 0 keepalived pass"""
CASES = {
    "root's server": (
        FOR_SERVERS,
        """write_log 0 /var/log/a.log; start_process 0 shop "log = open('/var/log/a.log', 'a')" """,
    ),
    "in a closed directory": (
        FOR_SERVERS,
        """write_log 4242 /var/log/a/b/c.log; chown 4242 /var/log/a/b; chgrp 4242 /var/log/a; chmod 750 /var/log/a
        start_process 4242 shop "log = open('/var/log/a/b/c.log', 'a')" """,
    ),
    "odd name": (
        FOR_SERVERS,
        r"""write_log 4242 $'/srv/% *\t.log'; start_process 4242 shop "log = open('/srv/% *\t.log', 'a')" """,
    ),
    "sandboxed service": (
        FOR_SERVERS,
        f"""write_log 4242 /var/log/a.log
        start_process 0 shop "{SANDBOX}; ctypes.CDLL(None).prctl(4, 1); log = open('/var/log/a.log', 'a')" """,
    ),
    "container": (
        FOR_SERVERS,
        """write_log 0 /srv/root/a.log; chmod 644 /srv/root/a.log
        start_process 0 shop "os.chroot('/srv/root'); log = open('/a.log', 'a')" """,
    ),
    "two servers in syslog": (
        FOR_SERVERS,
        """write_log 0 /var/log/syslog 'lb shop[7]: too many connections'
        start_process 4242 cart pass; first=$pid; start_process 4242 shop pass; pid="$first $pid" """,
    ),
    "two servers in one file": (
        FOR_SERVERS,
        """write_log 4242 /var/log/a.log
        for name in cart shop; do first=$pid; start_process 4242 $name "log = open('/var/log/a.log', 'a')"; done
        pid="$first $pid" """,
    ),
    "two servers in one file with an odd name": (
        FOR_SERVERS,
        r"""write_log 4242 $'/srv/-n *\t.log'
        for _ in 1 2; do first=$pid; start_process 4242 shop "log = open('/srv/-n *\t.log', 'a')"; done
        pid="$first $pid" """,
    ),
    "two servers in one file of a container": (
        FOR_SERVERS,
        """write_log 0 /srv/root/a.log; chmod 644 /srv/root/a.log
        for _ in 1 2; do first=$pid; start_process 0 shop "os.chroot('/srv/root'); log = open('/a.log', 'a')"; done
        pid="$first $pid" """,
    ),
    "keepalived in syslog": (FOR_KEEPALIVED, VRRP_SYSLOG),
    "keepalived's console": (
        FOR_KEEPALIVED,
        f"""echo '{MASTER_LOG_LINE}' >/srv/console; write_log 0 /srv/console
        for _ in 1 2; do first=$pid; start_process 0 keepalived "log = open('/srv/console', 'a')"; done
        pid="$first $pid" """,
    ),
}


def read_logs(shell, first_reader, setup):
    """Return the output, the number of reads by file name, and the output of a search without another reader."""
    if first_reader == FOR_KEEPALIVED:
        setup += f"\nprintf %s {quote(KEEPALIVED_SCRIPT)} >/run/keepalived.sh"
    script = f"""{PATIENT_READER}({first_reader}; read_logs)
        echo ===; /usr/bin/find /run/reads -type l -printf '%l\\n'; echo ===; search_logs"""
    output, reads, search_output = LogHost(shell).run(RECORD_READS + setup, script).split("===\n")
    return output, Counter(reads.splitlines()), search_output


def list_results(output):
    """The rows of the search, without the ages that differ between two runs."""
    rows = re.findall(r"(?m)^(?:earlier \d+ )?((?:error|logged|unread) .*)", output)
    return sorted(re.sub(r"^(error \S+ \d+) \d+ \d+", r"\1", row) for row in rows)


@pytest.mark.parametrize("case", CASES)
def test_each_file_is_read_once(case) -> None:
    output, reads, _ = read_logs("dash", *CASES[case])
    assert re.search(r"says \d+ .*too many connections|Entering \w+ STATE", output)
    assert list(reads.values()) == [1]


@pytest.mark.parametrize("shell", EACH_SYSTEM)
@pytest.mark.parametrize("case", CASES)
def test_the_search_reports_the_same_errors(shell, case) -> None:
    output, _, search_output = read_logs(shell, *CASES[case])
    assert len(list_results(search_output)) == 2
    assert list_results(output) == list_results(search_output)


@pytest.mark.parametrize("shell", EACH_SYSTEM)
def test_each_server_gets_the_newest_error_of_its_own_files(shell) -> None:
    setup = """
        write_log 4242 /srv/shared.log
        printf '%(%F %T)T connection refused\\n' $((EPOCHSECONDS - 100)) >/srv/shared.log
        write_log 4242 /srv/newer.log; write_log 4242 /srv/quiet.log started; echo 'allow log-lines' >/run/limits
        for names in 'shared newer' 'shared quiet' quiet; do
          start_process 4242 shop "logs = [open(f'/srv/{name}.log', 'a') for name in '$names'.split()]"
          pids="$pids $pid"
        done
        pid=$pids"""
    output, reads, _ = read_logs(shell, FOR_SERVERS, setup)
    first, second, third = output.split("in 1\n")[1:]
    assert re.fullmatch(r"quoted-line /srv/newer.log .*\nsays \d+ too many connections\n", first)
    assert re.fullmatch(r"quoted-line /srv/shared.log .*\nsays \d+ Connection refused\n", second)
    assert "says" not in third
    assert shell != "dash" or reads == {"shared.log": 1, "newer.log": 1, "quiet.log": 1}


@pytest.mark.parametrize("shell", EACH_SYSTEM)
def test_the_name_of_a_shared_file_cannot_forge_a_row(shell) -> None:
    setup = r"""write_log 4242 $'/srv/a\nserver 9 9\nsays x *'
        for _ in 1 2; do first=$pid; start_process 4242 shop "log = open('/srv/a\nserver 9 9\nsays x *', 'a')"; done
        pid="$first $pid" """
    output, _, _ = read_logs(shell, FOR_SERVERS, setup)
    assert re.findall(r"(?m)^in (.*)", output) == ["1", "1"]
    assert re.findall(r"(?m)^says \S+ (.*)", output) == ["too many connections"] * 2


def test_the_same_path_in_two_containers_is_read_for_each_server() -> None:
    setup = """
        write_log 0 /srv/a/a.log; write_log 0 /srv/b/a.log 'connection refused'; chmod 644 /srv/?/a.log
        for root in a b; do first=$pid; start_process 0 shop "os.chroot('/srv/$root'); log = open('/a.log', 'a')"; done
        pid="$first $pid" """
    output, _, _ = read_logs("dash", FOR_SERVERS, setup)
    assert re.findall(r"says \d+ (.*)", output) == ["too many connections", "Connection refused"]


def test_a_file_that_could_not_be_read_for_one_server_is_read_for_the_next() -> None:
    setup = """
        write_log 0 /var/log/shop.log; start_process 0 shop pass; first=$pid; start_process 0 shop pass
        pid="$first $pid"; sed -i '2a ! mkdir /run/reads/failed || exit 1' /run/bin/tail"""
    output, _, _ = read_logs("dash", FOR_SERVERS, setup)
    assert output.count("unread unreadable 1 /var/log/shop.log") == output.count("\nsays ") == 1


def test_a_read_by_another_user_does_not_replace_the_search() -> None:
    setup = "write_log 0 /var/log/shop.log; chmod 644 /var/log/shop.log; start_process 4242 shop pass"
    output, reads, search_output = read_logs("dash", FOR_SERVERS, setup)
    assert reads == {"shop.log": 2}
    assert list_results(output) == list_results(search_output)


@pytest.mark.parametrize("shell", EACH_SYSTEM)
def test_another_file_at_the_same_path_in_a_sandbox_does_not_replace_the_search(shell) -> None:
    setup = f"""write_log 4242 /srv/private.log started; write_log 4242 /var/log/shop.log
        start_process 0 shop "{SANDBOX}; ctypes.CDLL(None).prctl(4, 1)"
        nsenter -t $pid -m mount --bind /srv/private.log /var/log/shop.log"""
    output, _, _ = read_logs(shell, FOR_SERVERS, setup)
    assert "error /var/log/shop.log 1 " in output


def test_searches_leave_room_for_the_records_of_other_probes() -> None:
    output, reads, _ = read_logs("dash", FOR_KEEPALIVED, f"{VRRP_SYSLOG}; export CARRY=$(seq 10000)")
    assert reads == {"syslog": 2}
    assert "error /var/log/syslog 1 " in output


@pytest.mark.needs("keepalived")
def test_the_console_of_a_real_keepalived_is_read_once() -> None:
    setup = """
        ip link add eth0 up type veth peer name eth1; ip link set eth1 up; ip address add 10.0.0.1/24 dev eth0
        printf '%s\\n' 'vrrp_instance web {' 'interface eth0' 'virtual_router_id 1' 'virtual_ipaddress {' \\
            10.0.0.9 '}' '}' >/run/keepalived.conf
        keepalived --dont-fork --log-console --no-syslog --vrrp -f /run/keepalived.conf >>/var/log/vrrp.log 2>&1 &
        timeout 60 sh -c 'until grep -q "MASTER STATE" /var/log/vrrp.log; do sleep 0.2; done'
        pid=$(pgrep keepalived)"""
    output, reads, _ = read_logs("dash", FOR_KEEPALIVED, setup)
    assert "Entering MASTER STATE" in output
    assert reads == {"vrrp.log": 1}


def test_a_failed_read_does_not_replace_the_search() -> None:
    setup = """
        write_log 0 /var/log/shop.log; start_process 0 shop pass
        sed -i '2a ! mkdir /run/reads/failed || exit 1' /run/bin/tail"""
    output, _, _ = read_logs("dash", FOR_SERVERS, setup)
    assert "unread unreadable 1 /var/log/shop.log" in output
    assert "error /var/log/shop.log 1 " in output


@pytest.mark.parametrize("shell", EACH_SYSTEM)
def test_a_quoted_line_stays_one_row(shell) -> None:
    setup = rf"""{VRRP_SYSLOG}; echo 'allow log-lines' >/run/limits
        write_log 0 /var/log/syslog $'too many connections\037logged % 9 s3cret'"""
    output, _, _ = read_logs(shell, FOR_KEEPALIVED, setup)
    [row] = [row for row in output.split("\n") if "s3cret" in row]
    assert row.startswith("quoted-line /var/log/syslog too many connections\t")


def test_a_visit_passes_the_search_from_one_probe_to_the_other(tmp_path) -> None:
    probes = with_dependencies(["keepalived_log", "failing_flows"], catalog())
    program = compose_program(probes, nonce="a" * 32, window=0.2)
    # On a busy machine, a timeout would repeat the read.
    (tmp_path / "visit").write_text(re.sub(r"\b(BATCH_SECONDS|MAX_READING_SECONDS)=\d+", r"\1=60", program))
    script = f"sh <{quote(str(tmp_path / 'visit'))}; echo ===; find /run/reads -type l -printf '%l\\n'"
    # The visit sets its own PATH.
    setup = f"""{RECORD_READS}{VRRP_SYSLOG}
        cp /usr/bin/tail /run/tail; sed -i s,/usr/bin/tail,/run/tail, /run/bin/tail
        mount --bind /run/bin/tail /usr/bin/tail"""
    output, _, reads = LogHost("dash").run(setup, script).partition("===\n")
    assert "Entering BACKUP STATE" in output
    assert output.count("\nerror /var/log/syslog 1 ") == 1
    assert reads == "syslog\n"
