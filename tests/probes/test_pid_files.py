"""Without systemd, a pid file names a service's process. No user can claim another service or process with one."""

import subprocess

import pytest

from bot.core.visit.probe import Reading
from bot.probes import units
from tests.probes.container import needs_container

pytestmark = needs_container
HOST = """
mount -t tmpfs -o mode=755 run /run; mount -t tmpfs init /etc/init.d; cd /run
for service in database redis-server php8.2-fpm; do install /dev/null /etc/init.d/$service; done
install -d -o 4242 redis php; install -d -m 1777 lock; install -d -g 4242 -m 775 shared
sleep 60 & of_root=$!
setpriv --reuid 4242 sleep 60 & of_user=$!
until grep -q '^Uid:.4242' /proc/$of_user/status; do sleep 0.01; done
write() { echo "$3" >"$1"; chown "$2" "$1"; }
"""


@pytest.mark.parametrize(
    ("setup", "services"),
    [
        ("write database.pid 0 $of_root", {"database": True}),
        ("write database.pid 4242 $of_user", {"database": True}),
        ("write redis/redis-server.pid 4242 $of_user", {"redis-server": True}),
        ("write php/php8.2-fpm.pid 0 $of_root", {"php8.2-fpm": True}),
        ("write redis/redis-server.pid 4242 999999", {"redis-server": False}),
        ("write redis/redis-server.pid 4242 $of_root", {"redis-server": False}),
        ("write redis/redis-server.pid 4242 0$of_root", {"redis-server": False}),
        ("write redis-server.pid 0 999999; write redis/redis-server.pid 4242 $of_user", {"redis-server": False}),
        ("write lock/database.pid 4242 $of_user", {}),
        ("write redis/database.pid 4242 $of_user", {}),
        ("write shared/database.pid 0 $of_root", {"database": True}),
        ("write shared/database.pid 4242 $of_user", {}),
        ("write number 0 $of_user; ln -s ../number shared/database.pid; chown -h 4242 shared/database.pid", {}),
        ("write private 0 $of_root; chmod 600 private; ln -s ../private redis/redis-server.pid", {}),
        ("mkfifo redis/redis-server.pid", {}),
    ],
)
@pytest.mark.parametrize("shell", ["dash", "bash", "busybox sh"])
def test_which_pid_files_count(shell: str, setup: str, services: dict[str, bool]) -> None:
    alone = ["unshare", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]
    script = f'{HOST}{setup}\necho manager sysv; PLAN=sysv {shell} -c "$1"'
    printed = subprocess.check_output([*alone, "sh", "-ec", script, "sh", units.SCRIPT], text=True, timeout=60)
    facts = units.parse([Reading(printed)], {})
    assert {name: unit.active for name, unit in facts.units.items()} == services
