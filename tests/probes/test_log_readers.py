"""Logs are read with the rights of whoever chose their names, and nothing in a name or a line can pose as a record."""

import os
import re
from shlex import quote

import pytest

from bot.core.visit.probe import NoEvidence, NotApplicable, Reading
from bot.core.visit.unprivileged import IDENTIFY_PROCESS
from bot.probes import keepalived_log, kernel_log
from bot.probes._shared.logs.gaps import describe_gaps, split_gaps
from bot.probes._shared.logs.script import PRINT_LINES
from bot.probes.recent_logs import HIGHER_LIMITS
from tests.probes.log_host import MASTER_LOG_LINE, PATIENT_READER, LogHost
from tests.shells import EACH_SYSTEM

pytestmark = pytest.mark.needs("namespaces")

SEARCH = "search_logs | grep -vE '^(error |logs searched$)' || true"
READ_RECENT_LOGS = PATIENT_READER + SEARCH
READ_PROCESS_LOG = PATIENT_READER + 'add_failing_server 1 "$pid"; read_logs | grep -E "^(says|not-read) " || true'
READ_KEEPALIVED_LOG = "PLAN=$pid\n" + keepalived_log.SCRIPT
CONTAINER_ID = "ab" * 32
JOURNALD = "/lib/systemd/systemd-journald"
START_JOURNALD = f"""
    mkdir -p /run/systemd/system /run/etc/upper /run/etc/work
    mount -t overlay -o lowerdir=/etc,upperdir=/run/etc/upper,workdir=/run/etc/work overlay /etc
    rm -f /etc/machine-id; echo {"1" * 32} >/etc/machine-id
    printf '[Journal]\\nReadKMsg=no\\nAudit=\\nStorage=volatile\\n' >/etc/systemd/journald.conf
    unshare --mount sh -c 'mount --bind /dev/null /dev/kmsg; exec {JOURNALD}' &>/dev/null &
    until [ -S /run/systemd/journal/dev-log ]; do sleep 0.1; done"""


@pytest.fixture(params=EACH_SYSTEM)
def host(request: pytest.FixtureRequest) -> LogHost:
    return LogHost(request.param)


def list_logs(output: str) -> list[str]:
    """Return the logs that report a limit. There must be no other output."""
    lines = [line for line in output.splitlines() if not line.startswith(("unread unreadable ", "unread skipped "))]
    rows = [re.fullmatch(r"(?:earlier \d+ )?logged (\S+) 1 too many connections", line) for line in lines]
    assert all(rows), output
    return sorted(row[1] for row in rows if row)


def test_the_logs_of_the_usual_layouts_are_read(host: LogHost) -> None:
    logs = {
        "/var/log/messages": 0,
        "/var/log/httpd/error_log": 0,
        "/var/log/pods/shop_web_1/web/0.log": 0,
        f"/var/lib/docker/containers/{CONTAINER_ID}/{CONTAINER_ID}-json.log": 0,
        "/var/log/nginx/error.log": 33,
        "/var/log/postgresql/main.log": 101,
        "/var/log/redis/redis.log": 102,
    }
    setup = "".join(f"write_log {owner} {path}\n" for path, owner in logs.items())
    setup += """
        chmod 700 /var/log/httpd /var/log/redis; chown 102 /var/log/redis; chmod 710 /var/lib/docker/containers
        chgrp 101 /var/log/postgresql; chmod 1775 /var/log/postgresql
        write_log 0 /var/log/audit/audit.log; write_log 0 /var/lib/docker/containers/a/mounts/shm/a.log"""
    assert list_logs(host.run(setup, READ_RECENT_LOGS)) == sorted(logs)


def test_a_log_directory_may_be_a_symlink_and_writable_by_syslog(host: LogHost) -> None:
    setup = """
        chgrp 104 /var/log; chmod 775 /var/log; write_log 104 /var/log/syslog
        write_log 0 /srv/docker/containers/a/a-json.log; ln -s /srv/docker /var/lib/docker"""
    assert list_logs(host.run(setup, READ_RECENT_LOGS)) == ["/srv/docker/containers/a/a-json.log", "/var/log/syslog"]


@pytest.mark.parametrize("mode", ["755", "775"])
def test_only_a_direct_link_of_root_to_another_disk_is_followed(host: LogHost, mode: str) -> None:
    setup = f"""
        for name in moved chosen indirect; do write_log 0 /srv/$name/a.log; done
        cd /var/log; chmod {mode} .; ln -s indirect /srv/hop; ln -s /srv/moved /srv/chosen /srv/hop .
        chown -h 4242 chosen"""
    output = host.run(setup, READ_RECENT_LOGS)
    assert list_logs(output) == ["/srv/moved/a.log"]
    assert "unread unreadable 1 /var/log/hop" in output


def test_the_logs_below_a_shared_directory_are_found(host: LogHost) -> None:
    logs = {"apache2/error.log": 0, "app/a.log": 0, "closed/shared/a.log": 101, "own/a.log": 102}
    setup = "".join(f"write_log {owner} /var/log/{path}\n" for path, owner in logs.items())
    setup += """
        write_log 0 /var/log/team/a.log
        cd /var/log; chgrp 104 .; chmod 775 .; chmod 750 apache2; chmod 700 own; chown 102 own
        chgrp 101 team; chmod 770 team; chmod 700 closed; chgrp 101 closed/shared; chmod 1775 closed/shared"""
    output = host.run(setup, READ_RECENT_LOGS)
    assert list_logs(output) == [f"/var/log/{path}" for path in logs]
    assert "unread unreadable 1 /var/log/team/a.log" in output


@pytest.mark.parametrize("mode", ["775", "1777"])
def test_root_does_not_list_a_directory_that_others_can_write_to(mode: str) -> None:
    setup = f"""
        mkdir -m {mode} /var/log/shared; write_log 4242 /var/log/shared/a.log; write_log 0 /var/log/private/a.log
        cat >/run/bin/find <<'END'; chmod 755 /run/bin/find
#!/bin/sh
[ "$(id -u)" = 0 ] || exec /usr/bin/find "$@"
/usr/bin/find "$@" | tee -a /run/seen
END"""
    output, _, seen_by_root = (
        LogHost("dash").run(setup, f"{READ_RECENT_LOGS}; echo ===; cat /run/seen").partition("===")
    )
    assert list_logs(output) == ["/var/log/private/a.log", "/var/log/shared/a.log"]
    assert sorted(re.findall(r"(\S+)//", seen_by_root)) == ["./private/a.log", "./shared"]


def test_a_log_that_cannot_be_read_safely_is_named(host: LogHost) -> None:
    setup = """
        chgrp 104 /var/log; chmod 775 /var/log; write_log 0 /var/log/private.log
        install -d -o 4242 /var/log/app; write_log 0 /var/log/app/root.log"""
    expected = ["unread unreadable 1 /var/log/app/root.log", "unread unreadable 1 /var/log/private.log"]
    assert sorted(host.run(setup, READ_RECENT_LOGS).splitlines()) == expected


@pytest.mark.parametrize("owner", [0, 4242], ids=["shared", "own"])
def test_a_log_that_was_last_written_minutes_ago_is_searched(host: LogHost, owner: int) -> None:
    setup = f"""
        install -d -o {owner} /var/log/app; cd /var/log/app
        for minutes in 12 45; do
          date -d "-$minutes min" '+%F %T too many connections' >$minutes.log; touch -d "-$minutes min" $minutes.log
        done"""
    match = re.fullmatch(
        r"earlier (\d+) logged /var/log/app/12.log 1 too many connections\n", host.run(setup, READ_RECENT_LOGS)
    )
    assert match
    assert int(match[1]) >= 12 * 60


@pytest.mark.parametrize("owner", [0, 4242], ids=["shared", "own"])
def test_the_newest_logs_are_read_and_the_others_are_counted(host: LogHost, owner: int) -> None:
    setup = f"""
        install -d -o {owner} /var/log/app; cd /var/log/app
        for name in {{1..300}}; do echo served >$name.log; done; touch -d '-5 min' *.log; chown {owner} *.log
        touch -d '-4 min' 7.log; touch -d '-3 min' {{101..299}}.log; write_log {owner} /var/log/app/new.log"""
    output = host.run(setup, READ_RECENT_LOGS)
    assert list_logs(output) == ["/var/log/app/new.log"]
    assert "unread skipped 101 /var/log/app/7.log" in output


@pytest.mark.parametrize("owner", [0, 4242], ids=["shared", "own"])
def test_a_log_with_an_odd_name_is_reported_like_any_other(host: LogHost, owner: int) -> None:
    setup = rf"""
        install -d -o {owner} -m 1777 /var/log/app
        for name in $'a \r\v\f\\b' $'c\nlogged journal 9 x' '-n' '*' $'$(reboot)\x1c\n'; do
          write_log 4242 "/var/log/app/$name.log"
        done"""
    names = ["$(reboot)??", "*", "-n", "a?????b", "c?logged?journal?9?x"]
    assert list_logs(host.run(setup, READ_RECENT_LOGS)) == [f"/var/log/app/{name}.log" for name in names]


def test_a_reader_that_hangs_is_named_and_the_logs_before_it_count() -> None:
    setup = """
        write_log 4242 /var/log/hung.log; touch -d '-1 min' /var/log/hung.log; write_log 4242 /var/log/new.log
        cat >/run/bin/tail <<'END'; chmod 755 /run/bin/tail
#!/bin/sh
[ "$(readlink /proc/self/fd/0)" = /var/log/hung.log ] || exec /usr/bin/tail "$@"
kill -STOP $$
END"""
    output = LogHost("dash").run(setup, f"{PATIENT_READER}MAX_READING_SECONDS=5; {SEARCH}")
    assert re.fullmatch(
        r".*logged /var/log/new.log 1 too many connections\nunread timeout 1 /var/log/hung.log\n", output
    )


@pytest.mark.skipif(not os.access("/dev/fuse", os.W_OK), reason="needs /dev/fuse")
def test_a_hung_mount_is_named_and_the_open_logs_beside_it_are_read() -> None:
    setup = """
        write_log 0 /var/log/shop/app.log; start_process 0 shop "log = open('/var/log/shop/app.log', 'a')"
        mkdir /var/log/archive; exec 9<>/dev/fuse
        mount -i -t fuse -o fd=9,rootmode=40000,user_id=0,group_id=0,allow_other stalled /var/log/archive"""
    output = LogHost("dash").run(setup, f"{PATIENT_READER}MAX_LISTING_SECONDS=5; {SEARCH}")
    assert "unread timeout 1 /var/log\n" in output
    assert list_logs(output.replace("unread timeout 1 /var/log\n", "")) == ["/var/log/shop/app.log"]


def test_the_logs_of_many_quiet_pods_are_all_read(host: LogHost) -> None:
    setup = """
        mkdir /srv/pods; ln -s /srv/pods /var/log/pods
        for n in {10..59}; do write_log 0 /srv/pods/web-$n/web/0.log; done; touch -d '-1 min' /srv/pods/*/web/0.log"""
    output = host.run(setup, PATIENT_READER + "search_logs")
    assert sorted(re.findall(r"(?m)^error (\S+)", output)) == [f"/srv/pods/web-{n}/web/0.log" for n in range(10, 60)]


def test_docker_says_where_its_containers_logs_are(host: LogHost) -> None:
    setup = """
        write_log 0 /srv/data/containers/a/a-json.log; write_log 0 /srv/data/containers/a/config.v2.json
        mkdir /srv/data/volumes; start_process 0 dockerd "database = open('/srv/data/volumes/metadata.db', 'w+')"
        echo $pid >/run/docker.pid"""
    assert list_logs(host.run(setup, READ_RECENT_LOGS)) == ["/srv/data/containers/a/a-json.log"]


def test_a_log_is_found_whatever_its_name_and_place(host: LogHost) -> None:
    setup = """
        write_log 0 /var/log/shop/current; write_log 0 /var/log/shop/old.gz
        install -d -o 4242 -m 700 /var/log/private/shop; chmod 700 /var/log/private
        write_log 4242 /var/log/private/shop/a.json
        for name in console.out appended database data.aof read old; do write_log 4242 /srv/$name; done
        touch -d '-1 hour' /srv/old; write_log 0 /srv/root.txt
        start_process 0 agent "files = open('/srv/root.txt', 'a'), open('/var/log/shop/current', 'a')"
        start_process 4242 shop "os.chdir('/srv')
files = [open(name, 'a') for name in ('console.out', 'data.aof', 'old')]
files += open('appended', 'a+'), open('database', 'r+'), open('read')" """
    assert list_logs(host.run(setup, READ_RECENT_LOGS)) == [
        *("/srv/appended", "/srv/console.out", "/srv/root.txt", "/var/log/private/shop/a.json", "/var/log/shop/current")
    ]


def test_of_many_workers_only_the_first_and_those_of_other_services_are_examined() -> None:
    setup = """
        for n in {1..12}; do
          write_log 0 /srv/$n; start_process 0 worker "log = open('/srv/$n', 'a')"
        done
        echo 0::/other.service >/run/cgroup; mount --bind /run/cgroup /proc/$pid/cgroup"""
    logs = re.findall(r"(?m)^error (\S+)", LogHost("dash").run(setup, PATIENT_READER + "search_logs"))
    assert "/srv/12" in logs
    assert len(logs) in (9, 10)  # the last one may be among the first eight, because pids are sorted as text


def test_show_examines_every_worker() -> None:
    setup = """for n in {1..12}; do write_log 0 /srv/$n; start_process 0 worker "log = open('/srv/$n', 'a')"; done"""
    output = LogHost("dash").run(setup, f"{PATIENT_READER}{HIGHER_LIMITS}search_logs")
    assert len(re.findall(r"(?m)^error ", output)) == 12


OPEN_LOG_AT = """
import resource
resource.setrlimit(resource.RLIMIT_NOFILE, (10000, 10000))
os.dup2(os.open('/srv/reopened', os.O_WRONLY | os.O_APPEND), {}); os.closerange(3, 128)"""


@pytest.mark.parametrize(
    ("descriptor", "limits", "is_found"), [(700, "", True), (9000, "", False), (9000, HIGHER_LIMITS, True)]
)
def test_a_log_among_many_descriptors_is_found_or_its_process_is_named(host, descriptor, limits, is_found) -> None:
    setup = f'write_log 0 /srv/reopened; start_process 0 shop "{OPEN_LOG_AT.format(descriptor)}"'
    output = re.sub(r"/proc/\d+/", "/proc/PID/", host.run(setup, f"{PATIENT_READER}{limits}search_logs"))
    gap = "the open files of 1 process were too many to search for logs (/proc/PID/fd)"
    assert ("error /srv/reopened " in output) is is_found
    assert describe_gaps(split_gaps(output.splitlines())[1]) == ([] if is_found else [gap])


def test_the_many_descriptors_of_a_worker_leave_no_gap() -> None:
    code = f"if os.fork(): time.sleep(100){OPEN_LOG_AT.format(9000)}"
    output = LogHost("dash").run(f'write_log 0 /srv/reopened; start_process 0 shop "{code}"', READ_RECENT_LOGS)
    assert output == ""


def test_a_log_inside_a_container_is_read_as_nobody(host: LogHost) -> None:
    setup = """
        write_log 0 /srv/root/app/public; write_log 0 /srv/root/app/private; chmod 644 /srv/root/app/public
        start_process 0 shop "os.chroot('/srv/root'); files = open('/app/public', 'a'), open('/app/private', 'a')" """
    output = re.sub(r"/proc/\d+/", "/proc/PID/", host.run(setup, READ_RECENT_LOGS))
    assert list_logs(output) == ["/proc/PID/root/app/public"]
    assert "unread unreadable 1 /proc/PID/root/app/private" in output


OPEN_IN_SANDBOX = """
import ctypes, subprocess
libc = ctypes.CDLL(None)
assert libc.unshare(0x20000) == 0
subprocess.run('{mount}', shell=True, check=True)
os.setgid(4242); os.setuid(4242); libc.prctl(4, 1)
log = open('/var/log/shop/a.log', 'a')"""


@pytest.mark.parametrize(
    ("mount", "has_own_log"),
    [
        ("mount --bind /srv/log /var/log", True),
        ("mount --bind /srv/log/shop /var/log/shop", True),
        ("mount --bind /srv/log/shop/a.log /var/log/shop/a.log", True),
        ("mount --bind /var/log/idle /var/log/shop", True),
        ("mount --bind /var/log/shop /var/log/shop", False),
        ("mount -t tmpfs tmpfs /srv", False),
    ],
)
def test_a_log_that_a_sandbox_has_at_the_path_of_the_hosts_is_read_too(host: LogHost, mount, has_own_log) -> None:
    setup = f"""
        for directory in /var/log/shop /var/log/idle /srv/log/shop; do write_log 4242 $directory/a.log; done
        start_process 0 shop "{OPEN_IN_SANDBOX.format(mount=mount)}" """
    logs = list_logs(re.sub(r"/proc/\d+/", "/proc/PID/", host.run(setup, READ_RECENT_LOGS)))
    own_logs = ["/proc/PID/root/var/log/shop/a.log"] if has_own_log else []
    assert logs == [*own_logs, "/var/log/idle/a.log", "/var/log/shop/a.log"]


def test_past_the_limit_of_mounts_a_sandboxs_log_is_still_read(host: LogHost) -> None:
    setup = f"""
        for directory in /var/log/shop /srv/log/shop; do write_log 4242 $directory/a.log; done
        start_process 0 shop "{OPEN_IN_SANDBOX.format(mount="mount --bind /srv/log /var/log")}" """
    script, replacements = re.subn("MAX_MOUNTS = 100000", "MAX_MOUNTS = 1", READ_RECENT_LOGS)
    assert replacements == 1
    logs = list_logs(re.sub(r"/proc/\d+/", "/proc/PID/", host.run(setup, script)))
    assert logs == ["/proc/PID/root/var/log/shop/a.log", "/var/log/shop/a.log"]


def test_privileges_are_dropped_once_for_all_logs_of_an_owner() -> None:
    setup = """
        install -d -o 4242 /var/log/{a,b,c/d}; for log in a/1 b/1 c/d/1 e/1 f; do write_log 4242 /var/log/$log; done
        install -d -o 4243 /var/log/idle
        printf '#!/bin/sh\\necho >>/run/sessions; exec /usr/bin/setsid "$@"' | install /dev/stdin /run/bin/setsid"""
    output = LogHost("dash").run(setup, f"{READ_RECENT_LOGS}; wc -l </run/sessions")
    assert (output.count("too many connections"), output.splitlines()[-1]) == (5, "1")


def test_user_directory_cannot_expose_a_root_owned_file(host: LogHost) -> None:
    setup = r"""
        write_log 0 /srv/private; install -d -o 4242 /var/log/app; cd /var/log/app
        as_user 4242 mkdir -p $'a\n/srv'; as_user 4242 touch $'a\n/srv/private\nb.log'
        as_user 4242 ln -s /srv/private link.log; as_user 4242 ln -s /dev/zero zero.log; as_user 4242 mkfifo pipe.log
        write_log 0 /var/log/app/root.log; write_log 4242 /var/log/app/own.log"""
    assert list_logs(host.run(setup, READ_RECENT_LOGS)) == ["/var/log/app/own.log"]


@pytest.mark.parametrize("owner", [0, 4242], ids=["shared", "own"])
def test_a_line_cannot_pose_as_another_log(host: LogHost, owner: int) -> None:
    setup = rf"""
        install -d -o {owner} /var/log/app
        printf '==> journal <==\nlog journal\n|log journal\nx\0log journal\n' >/var/log/app/a.log
        write_log 4242 /var/log/app/a.log"""
    assert list_logs(host.run(setup, READ_RECENT_LOGS)) == ["/var/log/app/a.log"]


def test_the_many_logs_of_one_user_do_not_hide_those_of_others(host: LogHost) -> None:
    setup = """
        install -d -m 1777 /var/log/shared; cd /var/log/shared
        as_user 4242 tee {1..900}.log <<<served >/dev/null; as_user 4242 mkdir {1..100}
        write_log 4243 /var/log/shared/other.log; write_log 0 /var/log/shared/z/root.log
        as_user 4242 touch {1..1800}.log"""
    assert list_logs(host.run(setup, READ_RECENT_LOGS)) == ["/var/log/shared/other.log", "/var/log/shared/z/root.log"]


def test_server_log_is_found_by_its_file_descriptor(host: LogHost) -> None:
    setup = r"""
        write_log 4242 $'/srv/a\n -> b.log' 'connect to 10.0.0.2:80 refused'
        start_process 4242 shop "log = open('/srv/a\n -> b.log', 'a')" """
    assert re.fullmatch(r"says \d+ connect ... refused \(10.0.0.2:80\)\n", host.run(setup, READ_PROCESS_LOG))


@pytest.mark.parametrize(("owner", "is_read"), [(4242, True), (0, False)])
def test_root_server_log_in_a_user_directory_is_read_as_that_user(host: LogHost, owner: int, is_read: bool) -> None:
    """Debian's nginx logs into files of www-data. That user could also put a link to a file of root there."""
    setup = f"""
        write_log {owner} /srv/app/error.log; chown 4242 /srv/app
        start_process 0 nginx "log = open('/srv/app/error.log', 'a')" """
    assert ("too many connections" in host.run(setup, READ_PROCESS_LOG)) == is_read


@pytest.mark.parametrize(
    ("cgroup", "is_read"),
    [
        (f"/system.slice/docker-{CONTAINER_ID}.scope", True),
        (f"/docker/{CONTAINER_ID}/child", True),
        (f"/user.slice/user-4242.slice/user@4242.service/{CONTAINER_ID}", False),
        (f"/system.slice/jobs.service/{CONTAINER_ID}", False),
        (f"/docker/{'cd' * 32}/{CONTAINER_ID}", False),
    ],
)
def test_a_process_cannot_choose_whose_container_log_is_read(host: LogHost, cgroup: str, is_read: bool) -> None:
    setup = f"""
        write_log 0 /var/lib/docker/containers/{CONTAINER_ID}/{CONTAINER_ID}-json.log; start_process 4242 shop pass
        echo 0::{cgroup} >/run/cgroup; mount --bind /run/cgroup /proc/$pid/cgroup"""
    assert ("too many connections" in host.run(setup, READ_PROCESS_LOG)) == is_read


def test_user_owned_audit_directory_is_skipped(host: LogHost) -> None:
    setup = "for name in audit/a a; do write_log 4242 /var/log/app/$name.log; done; chown 4242 /var/log/app"
    assert list_logs(host.run(setup, READ_RECENT_LOGS)) == ["/var/log/app/a.log"]


def test_a_log_that_becomes_a_symlink_after_it_was_listed_is_not_read() -> None:
    setup = """
        for log in /var/log/app/kept.log /var/log/app/swapped.log /srv/private; do write_log 4242 $log; done
        chown 4242 /var/log/app
        cat >/run/bin/find <<'END'
#!/bin/dash
case "$(id -u) $*" in "4242 "*stat*) ;; *) exec /usr/bin/find "$@" ;; esac
listed=$(/usr/bin/find "$@"); ln -sf /srv/private /var/log/app/swapped.log; echo "$listed"
END
        chmod +x /run/bin/find"""
    assert list_logs(LogHost("dash").run(setup, READ_RECENT_LOGS)) == ["/var/log/app/kept.log"]


@pytest.mark.parametrize(("user", "is_read"), [(0, True), (4242, False)])
def test_process_that_drops_root_cannot_expose_a_root_log(host: LogHost, user: int, is_read: bool) -> None:
    root_at_first = IDENTIFY_PROCESS.replace("read_process_ids()", "read_ids()") + (
        'read_process_ids() { read_ids "$1"; [ -n "$was_read" ] || process_uid=0; was_read=yes; }'
    )
    read = 'print_process_file_row "$pid" /var/log/auth.log 0 | print_logs log 100'
    script = f"{PATIENT_READER}prepare_logs\n{root_at_first}\n{read}"
    output = host.run(f"write_log 0 /var/log/auth.log; start_process {user} auth pass", script)
    assert ("too many connections" in output) == is_read


@pytest.mark.needs(JOURNALD)
def test_the_newest_entries_of_a_busy_journal_are_read(host: LogHost) -> None:
    setup = f"""{START_JOURNALD}
        printf 'finished job %0200d\\n' {{1..1500}} | logger -u /run/systemd/journal/dev-log -t worker
        logger -u /run/systemd/journal/dev-log -t shop 'too many connections'
        until journalctl -q -n 1 | grep -q 'too many'; do sleep 0.1; done"""
    truncation, row = host.run(setup, READ_RECENT_LOGS).splitlines()
    assert re.fullmatch(r"unread truncated \d+ journal", truncation)
    assert list_logs(row) == ["journal"]


def test_a_journal_that_cannot_be_read_is_named() -> None:
    setup = "mkdir -p /run/systemd/system; ln -s /bin/false /run/bin/journalctl"
    assert LogHost("dash").run(setup, READ_RECENT_LOGS) == "unread unreadable 1 journal\n"


def test_server_messages_are_found_in_syslog(host: LogHost) -> None:
    setup = """
        write_log 0 /var/log/haproxy.log 'lb haproxy[7]: proxy db has no server available!'
        write_log 0 /var/log/syslog 'lb sshd[8]: too many connections'; start_process 4242 haproxy pass"""
    assert re.fullmatch(r"says \d+ haproxy: has no server available\n", host.run(setup, READ_PROCESS_LOG))


def test_the_lines_of_a_program_in_syslog_include_those_of_its_parts(host: LogHost) -> None:
    setup = """
        for tag in Keepalived Keepalived_vrrp keepalivedx sshd; do
          write_log 0 /var/log/syslog "lb ${tag}[7]: keepalived[8]: a"
        done
        start_process 0 keepalived pass"""
    output = host.run(
        setup, f"{PATIENT_READER}prepare_logs; print_shared_logs $pid | awk -v pid=$pid {quote(PRINT_LINES)}"
    )
    assert re.findall(r" lb (\w+)", output) == ["Keepalived", "Keepalived_vrrp"]


@pytest.mark.parametrize(("owner", "is_read"), [(0, False), (4242, True)])
def test_the_name_of_a_process_leads_only_to_a_log_that_it_can_read(host: LogHost, owner: int, is_read: bool) -> None:
    output = host.run(f"write_log {owner} /var/log/auth2.log; start_process 4242 auth2 pass", READ_PROCESS_LOG)
    assert ("too many connections" in output) == is_read


@pytest.mark.parametrize(("owner", "is_read"), [(0, False), (4242, True)])
def test_a_process_named_keepalived_leads_only_to_a_file_that_it_can_read(
    host: LogHost, owner: int, is_read: bool
) -> None:
    setup = f"""
        for name in held written; do echo '{MASTER_LOG_LINE}' >/srv/$name; done
        chmod 600 /srv/held; chown {owner} /srv/written; chmod 622 /srv/written
        start_process 4242 keepalived "files = os.open('/srv/held', os.O_PATH), open('/srv/written', 'a')" """
    assert host.run(setup, READ_KEEPALIVED_LOG).count(MASTER_LOG_LINE) == is_read


def test_fake_keepalived_does_not_hide_the_real_log(host: LogHost) -> None:
    setup = rf"""
        echo 'Nov 21 15:20:25 gw Keepalived_vrrp[7]: (VI_1) Entering BACKUP STATE' >/var/log/syslog
        printf '%s\n' '-- 0 journal' '{MASTER_LOG_LINE}' | install -o 4242 /dev/stdin $'/srv/a\n-- 0 journal'
        start_process 4242 keepalived "log = open('/srv/a\n-- 0 journal', 'a')"; first=$pid
        start_process 0 keepalived pass; pid="$first $pid" """
    headings = re.findall(r"(?m)^-- (0 |)(?:\d+ )?(.*)", host.run(setup, READ_KEEPALIVED_LOG))
    assert headings == [("", "/srv/a?--?0?journal"), ("0 ", "/var/log/syslog"), ("", "others")]


@pytest.mark.needs(JOURNALD)
def test_keepalived_journal_entries_from_other_users_are_ignored(host: LogHost) -> None:
    send = (
        "import socket; socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)"
        ".sendto(b'<14>Keepalived_vrrp: ({}) Entering MASTER STATE', '/run/systemd/journal/dev-log')"
    )
    setup = f"""{START_JOURNALD}
        start_process 4242 keepalived "{send.format("FORGED")}"
        start_process 0 keepalived "{send.format("VI_1")}"
        until [ "$(journalctl -q _COMM=keepalived | wc -l)" = 2 ]; do sleep 0.1; done"""
    assert re.findall(r"\((\w+)\) Entering", host.run(setup, READ_KEEPALIVED_LOG)) == ["VI_1"]


def test_lines_are_quoted_only_if_the_owner_allows_it(host: LogHost) -> None:
    setup = "write_log 0 /var/log/a.log 'too many connections, key=s3cret'\n"
    assert list_logs(host.run(setup + "echo '# allow log-lines' >/run/limits", READ_RECENT_LOGS)) == ["/var/log/a.log"]
    assert "key=s3cret" in host.run(setup + "echo 'allow log-lines' >/run/limits", READ_RECENT_LOGS)


def test_no_log_is_read_if_the_owner_denies_it(host: LogHost) -> None:
    setup = "write_log 0 /var/log/a.log; start_process 0 a pass; echo 'deny logs' >/run/limits"
    for script in (READ_RECENT_LOGS, READ_PROCESS_LOG, READ_KEEPALIVED_LOG, kernel_log.SCRIPT):
        assert host.run(setup, script) == "not-read logs denied\n"


def test_denied_logs_do_not_apply_and_logs_that_cannot_be_read_safely_are_unknown() -> None:
    for probe in (keepalived_log, kernel_log):
        with pytest.raises(NotApplicable, match="deny logs"):
            probe.parse([Reading("not-read logs denied\n")], {})
    with pytest.raises(NoEvidence, match="setpriv") as raised:
        keepalived_log.parse([Reading("not-read logs unsafe\n")], {})
    assert not isinstance(raised.value, NotApplicable)
