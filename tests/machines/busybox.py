"""A machine whose only programs are BusyBox, sshd and nginx, with BusyBox's init as PID 1."""

import subprocess
from collections.abc import Sequence
from pathlib import Path

from tests.machines.machine import DROP_CAPABILITIES, Machine
from tests.machines.roots import build_cached

BUILD_ROOT = r"""
debian=$1
mkdir -p "$2"; cd "$2"
mkdir -p bin sbin usr/bin usr/sbin etc/init.d etc/ssh etc/nginx root/.ssh tmp var/lib/nginx var/log/nginx
ln -s /run var/run
cp "$(command -v busybox)" bin/
chroot . /bin/busybox --install -s /bin
ln -s /bin/busybox sbin/init
for program in /usr/sbin/sshd /usr/bin/ssh-keygen /usr/sbin/nginx; do
    for file in $program $(chroot "$debian" ldd $program | grep -o '/[^ ]*'); do
        mkdir -p ".${file%/*}"
        chroot "$debian" cat "$file" >".$file"
        chmod 755 ".$file"
    done
done
mkdir dev; mknod -m 666 dev/null c 1 3 # for ssh-keygen, which replaces the host keys before the first boot
touch etc/ssh/ssh_host_none
echo ID=busybox >etc/os-release
printf '%s\n' 'root:*:0:0::/root:/bin/sh' 'sshd:*:22:22::/:/bin/false' 'nobody:*:65534:65534::/:/bin/false' >etc/passwd
printf '%s\n' root:x:0: nogroup:x:65534: >etc/group
printf '%s\n' '::sysinit:/bin/sh -e /etc/rc' '::respawn:/usr/sbin/sshd -D' >etc/inittab
: >etc/ssh/sshd_config
cat >etc/nginx/nginx.conf <<'END'
pid /run/nginx.pid;
error_log /var/log/nginx/error.log;
events { worker_connections 1000; }
http { access_log off; server { listen 8080 backlog=4096; return 200 ok; } }
END
"""
CONFIGURE = """
rm resolv.conf
echo 'nameserver {dns}' >resolv.conf
echo 'mkdir /run/sshd; ip link set host0 up' >rc
echo 'ip address add {address}/24 dev host0; ip route add default via {gateway}' >>rc
"""


class BusyBoxMachine(Machine):
    """It takes sshd, nginx and their libraries from `release`."""

    shell = "sh"
    configure_script = CONFIGURE
    readiness_script = "netstat -ltn | grep -q ':22 '"
    init_cgroup = "payload"

    def _get_root(self) -> Path:
        debian = super()._get_root()

        def build(target: Path) -> None:
            subprocess.run(["sh", "-ec", BUILD_ROOT, "sh", debian, target], check=True)

        return build_cached("busybox", f"{debian}{BUILD_ROOT}", build)

    def _enter(self, argv: Sequence[str]) -> list[str]:
        """BusyBox's setpriv cannot change the bounding set, so this computer's does, before the machine is entered."""
        return [*DROP_CAPABILITIES, *(word for word in super()._enter(argv) if word not in DROP_CAPABILITIES)]
