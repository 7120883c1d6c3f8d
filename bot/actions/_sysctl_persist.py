"""Plans the file that makes a sysctl persistent, and says what happens at boot to a value that is not."""

import re
import shlex
from dataclasses import dataclass

from bot.actions._common import require_facts
from bot.actions._sysctl_boot import add_drop_in, find_boot_source, find_late_module, find_reload_source
from bot.core.change.action import Refused
from bot.core.change.change import Argv, HostCheck
from bot.core.sysctl_key import find_interface, swap_separators
from bot.core.visit.snapshot import Snapshot
from bot.probes.netns import Namespace, NetnsFacts
from bot.probes.sysctl_boot import SysctlBootFacts

DROP_IN_PATH = "/etc/sysctl.d/zz-netdiag-{}.conf"
"""The name sorts after every numbered file, including 99-sysctl.conf, the usual symlink to /etc/sysctl.conf.
The slash in the key of a VLAN becomes "@"."""

WRITE_FILE = """[ -e "$1" ] || printf '%s\\n' "$2" >"$1"; [ "$(cat "$1")" = "$2" ]"""
"""sh: writes line $2 to file $1. Fails if somebody else has written the file meanwhile."""
REMOVE_FILE = """[ "$(cat "$1" 2>/dev/null)" != "$2" ] || rm -f "$1\""""
"""sh: removes file $1 if it has only line $2. It may never have been written, or be somebody else's by now."""
REPLACE_FILE = """[ "$(cat "$1")" != "$3" ] || printf '%s\\n' "$2" >"$1"; [ "$(cat "$1")" = "$2" ]"""
"""sh: replaces line $3, the whole of file $1, with line $2. Fails if somebody else has changed the file meanwhile."""
READ_FILE = 'if [ -e "$1" ]; then cat "$1"; else echo absent; fi'

_COMPARE_NETNS = (
    'own=$(readlink /proc/self/ns/net) init=$(readlink /proc/1/ns/net); [ "$own" = "${init:-$own}" ] && echo host'
)
IN_HOST_NETNS = HostCheck(about="network namespace of the login", argv=("sh", "-c", _COMPARE_NETNS), expect="host")
"""Omits the inode, because a reboot may change it and a persistent change must still be reversible afterwards."""

_SAFE_IN_PODS = re.compile(r"net\.ipv4\.(ip_local_port_range|tcp_(syncookies|fin_timeout|keepalive_\w+|[rw]mem))")
"""The sysctls that netdiag can set and the kubelet allows by default since Kubernetes 1.32."""
_KUBE_PROXY_SETTINGS = {
    "net.netfilter.nf_conntrack_max": "conntrack.maxPerCore or conntrack.min",
    "net.netfilter.nf_conntrack_tcp_timeout_established": "conntrack.tcpEstablishedTimeout",
    "net.netfilter.nf_conntrack_tcp_timeout_close_wait": "conntrack.tcpCloseWaitTimeout",
}
"""The sysctls that kube-proxy writes at each start by default, and where it takes their values from."""


@dataclass(frozen=True, slots=True)
class DropIn:
    """The commands and checks for netdiag's file. `caveat` names a line that would still reset the value."""

    path: str
    write: Argv
    restore: Argv
    check_before: HostCheck
    check_after: HostCheck
    is_new: bool
    caveat: str
    keep: str
    """Why a reboot may reset the value in spite of the file."""
    readable_write: str = ""
    readable_restore: str = ""


def plan_drop_in(key: str, value: str, snapshot: Snapshot) -> DropIn | Refused:
    boot = require_facts(snapshot, "sysctl_boot", SysctlBootFacts)
    if isinstance(boot, Refused):
        return boot
    path = DROP_IN_PATH.format(key.replace("/", "@"))
    line = f"{key} = {value}"
    if obstacle := _find_obstacle(boot, path, key, value):
        return Refused(f"{key} cannot be made persistent: {obstacle}")
    old_line = next((f"{key} = {file.assignments[0].value}" for file in boot.drop_ins if file.path == path), "")
    check = HostCheck(
        about=path,
        argv=("sh", "-c", READ_FILE, "sh", path),
        expect=old_line or "absent",
        if_mismatch=f"{path} has been changed",
    )
    reload_source = find_reload_source(boot, key)
    if reload_source and reload_source.value != value:
        caveat = f"{reload_source} if someone runs `sysctl -p` or `sysctl --system`"
    else:
        caveat = ""
    write_argv: Argv
    restore_argv: Argv
    if old_line:
        write_argv = ("sh", "-c", REPLACE_FILE, "sh", path, line, old_line)
        restore_argv = ("sh", "-c", REPLACE_FILE, "sh", path, old_line, line)
    else:
        write_argv = ("sh", "-c", WRITE_FILE, "sh", path, line)
        restore_argv = ("sh", "-c", REMOVE_FILE, "sh", path, line)
    return DropIn(
        path=path,
        write=write_argv,
        restore=restore_argv,
        check_before=check,
        check_after=check.model_copy(update={"expect": line}),
        is_new=not old_line,
        keep=_describe_late_interface(boot, key),
        readable_write=f"echo {shlex.quote(line)} > {path}",
        readable_restore=f"echo {shlex.quote(old_line)} > {path}" if old_line else f"rm {path}",
        caveat="; ".join(filter(None, (caveat, _describe_kube_proxy_override(key, snapshot)))),
    )


def _describe_late_interface(boot: SysctlBootFacts, key: str) -> str:
    """systemd applies an interface's keys again when it appears. Other init systems apply them only once."""
    interface = find_interface(key)
    if boot.systemd or interface in ("", "all", "default", "lo"):
        return ""
    return f"A reboot still resets it if {interface} is created after sysctl.d is applied."


def _describe_kube_proxy_override(key: str, snapshot: Snapshot) -> str:
    """Empty unless the host runs pods, and kube-proxy would overwrite the value."""
    netns_facts = snapshot.facts("netns")
    runs_pods = isinstance(netns_facts, NetnsFacts) and any(
        namespace.pod for namespace in netns_facts.namespaces.values()
    )
    if not runs_pods or key not in _KUBE_PROXY_SETTINGS:
        return ""
    return f"kube-proxy can overwrite it at each start, so set {_KUBE_PROXY_SETTINGS[key]} in its configuration"


def _find_obstacle(boot: SysctlBootFacts, path: str, key: str, value: str) -> str | None:
    if not boot.writable:
        return "/etc/sysctl.d is missing or read-only"
    netdiag_file = next((file for file in boot.drop_ins if file.path == path), None)
    if netdiag_file:
        assigned_keys = [assignment.key for assignment in netdiag_file.assignments if assignment.value]
        if netdiag_file.lines != 1 or assigned_keys != [swap_separators(key)]:
            return f"{path} has been edited. Set the value there, or remove the file"
    if module := find_late_module(boot, key):
        return f"it does not exist at boot until {module} is loaded. Add {module} to /etc/modules-load.d first"
    winning_source = find_boot_source(add_drop_in(boot, path, key, value), key)
    if winning_source and winning_source.value != value:
        return f"{winning_source} at boot, and would override {path}. Change that line instead"
    return None


def is_set_at_boot(key: str, value: str, snapshot: Snapshot) -> bool:
    boot = snapshot.facts("sysctl_boot")
    source = find_boot_source(boot, key) if isinstance(boot, SysctlBootFacts) else None
    return source is not None and source.value == value


def describe_reset(key: str, value: str, namespace: Namespace, owner: str, snapshot: Snapshot) -> str:
    """What resets a value that is not persistent. Empty if the host sets the same value at boot."""
    setting = f"{key}={value}"
    if namespace.pod and not namespace.host:
        return _advise_pod(key, value)
    if not namespace.host:
        event = "restarts" if namespace.engine else "is replaced"
        return f"The value is lost when {owner} {event}. {_advise_owner(setting, namespace, owner)}"
    if kube_proxy_warning := _describe_kube_proxy_override(key, snapshot):
        return f"{kube_proxy_warning}."
    return _describe_boot(key, value, snapshot)


def _describe_boot(key: str, value: str, snapshot: Snapshot) -> str:
    boot = snapshot.facts("sysctl_boot")
    if not isinstance(boot, SysctlBootFacts):
        return "The value is lost at the next reboot. To keep it, request the change with persist=true."
    if source := find_boot_source(boot, key):
        return "" if source.value == value else f"{source} at boot."
    if module := find_late_module(boot, key):
        return f"To keep it, add {module} to /etc/modules-load.d and {key}={value} to /etc/sysctl.d."
    return "No sysctl file sets it at boot. To keep it, request the change with persist=true."


def _advise_pod(key: str, value: str) -> str:
    if _SAFE_IN_PODS.fullmatch(key):
        kubelet_advice = ""
    else:
        kubelet_advice = " and list it in the kubelet's allowedUnsafeSysctls"
    return f"It is lost if the pod is recreated. Set {key}={value} in securityContext.sysctls{kubelet_advice}."


def _advise_owner(setting: str, namespace: Namespace, owner: str) -> str:
    if namespace.compose_service:
        return f"Add `sysctls: [{setting}]` to the Compose service {namespace.compose_service}."
    if namespace.container or namespace.engine:
        return f"Start the container with --sysctl {shlex.quote(setting)}."
    return f"Set {setting} wherever {owner} is created."
