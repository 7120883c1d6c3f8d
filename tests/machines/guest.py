"""A Debian machine with its own kernel, for IPVS and modules. User-Mode Linux boots the same root with systemd."""

import os
import shlex
import subprocess
from collections.abc import Sequence
from pathlib import Path

from tests.machines.machine import Machine
from tests.machines.network import DNS_SERVER, GATEWAY
from tests.support.waiting import wait_until

MODULES = Path("/usr/lib/uml/modules")
MASKED_UNITS = (
    "getty.target timers.target e2scrub_reap.service user@.service modprobe@.service systemd-networkd.service"
    " systemd-udevd.service systemd-udev-trigger.service ifupdown-pre.service"
)
"""Starting a process is slow in User-Mode Linux, and these units take most of the boot time."""
PREPARE_SCRIPT = """
cd {place}
cp -aT {modules} root/usr/lib/modules
echo ipv6 >root/etc/modules-load.d/ipv6.conf
printf 'auto lo vec0\\niface lo inet loopback\\niface vec0 inet static\\naddress {address}/24\\ngateway {gateway}\\n' \\
    >root/etc/network/interfaces
echo DNS={dns} >>root/etc/systemd/resolved.conf
rm -r root/var/log/journal
chroot root update-alternatives --quiet --set iptables /usr/sbin/iptables-legacy  # the kernel has no nftables for IPv4
chroot root systemctl --quiet mask {masked}
ssh-keygen -q -t ed25519 -N '' -f key
install -D -m 0600 key.pub root/root/.ssh/authorized_keys
echo "{address} $(cat root/etc/ssh/ssh_host_ed25519_key.pub)" >known_hosts
ip tuntap add {tap} mode tap
ip link set {tap} gso_max_segs 1  # the guest drops GSO frames, which can stall an upload for minutes
ip link set {tap} master br0 up
"""


class Guest(Machine):
    """Its processes are not visible from outside, so `run` logs in as root over SSH. It cannot reboot."""

    def __exit__(self, *_error: object) -> None:
        self.run("systemd-run --no-block systemctl poweroff -ff")
        self._kernel.wait(120)
        self.network.sh(f"ip link del tap-{self.name}; umount -l {self._directory}/root")
        self.network.sh(f"rm -rf --one-file-system {self._directory}")

    def _enter(self, argv: Sequence[str]) -> list[str]:
        options = [
            f"-i{self._directory}/key",
            f"-oUserKnownHostsFile={self._directory}/known_hosts",
            "-oConnectTimeout=30",
        ]
        options += ["-oControlMaster=auto", f"-oControlPath={self._directory}/ssh", "-oControlPersist=600"]
        return [*self.network.enter(), "ssh", "-F/dev/null", *options, f"root@{self.address}", shlex.join(argv)]

    def _boot(self) -> None:
        tap = f"tap-{self.name}"
        values = {"place": self._directory, "modules": MODULES, "masked": MASKED_UNITS, "tap": tap}
        self.network.sh(PREPARE_SCRIPT.format(**values, address=self.address, gateway=GATEWAY, dns=DNS_SERVER))
        kernel_command = [
            "taskset", "-c", str(max(os.sched_getaffinity(0))), "env", "TMPDIR=/dev/shm", "linux.uml", "mem=512M",
            f"uml_dir={self._directory}", "rootfstype=hostfs", f"rootflags={self._directory}/root", "rw", "quiet",
            "init=/lib/systemd/systemd", "initcall_blacklist=raid6_select_algo", "con=null", "con0=null,fd:1",
            "ssl=null", f"vec0:transport=tap,ifname={tap},depth=128", "systemd.default_timeout_start_sec=600",
        ]  # fmt: skip
        script = f"exec setsid -w {shlex.join(kernel_command)} >{self._directory}/console 2>&1"
        self._kernel = subprocess.Popen([*self.network.enter(), "sh", "-ec", script], stdin=subprocess.DEVNULL)
        wait_until(self._is_up, f"{self.name} to boot", 600)

    def _is_up(self) -> bool:
        assert self._kernel.poll() is None, self.network.sh(f"tail -n 20 {self._directory}/console")
        return self.run("systemctl is-system-running --wait | grep -qxE 'running|degraded'", within=600).status == 0
