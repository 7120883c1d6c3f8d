"""Resolves a name the way programs on a host or in a container do, with the host's tools only.

For a container, the host's resolver runs in the container's network and UTS namespaces, and in a throwaway mount
namespace whose /etc holds nothing but the settings that were picked from the container's files. The C library then
applies the search list, `ndots`, the TCP fallback and address selection itself.
"""

from shlex import quote

from bot.core.visit.scripts import read_script
from bot.probes._container_files import READ_INSIDE

MAX_HOSTS_BYTES = 4 * 1024 * 1024
MAX_CONF_BYTES = 65_536

# A name that is missing from a truncated file may still be in the rest of it.
_PICK_HOSTS = read_script(__name__, "_names.pick_hosts.awk")

_PICK_RESOLV_CONF = read_script(__name__, "_names.pick_resolv_conf.awk")

# Every other word would name a library to load.
_PICK_SOURCES = read_script(__name__, "_names.pick_sources.awk")

# unshare before util-linux 2.27 leaves mounts shared with the host, so nothing is mounted until they are private.
# nscd would answer from the host's files. nslookup does not read the hosts file.
_LOOK_UP_ISOLATED = read_script(__name__, "_names.look_up_isolated.sh")

RESOLVE = READ_INSIDE + read_script(__name__, "_names.resolve.sh").replace(
    "@MAX_HOSTS_BYTES@", str(MAX_HOSTS_BYTES)
).replace("@PICK_HOSTS@", quote(_PICK_HOSTS)).replace("@MAX_CONF_BYTES@", str(MAX_CONF_BYTES)).replace(
    "@PICK_RESOLV_CONF@", quote(_PICK_RESOLV_CONF)
).replace("@PICK_SOURCES@", quote(_PICK_SOURCES)).replace("@LOOK_UP_ISOLATED@", quote(_LOOK_UP_ISOLATED))
"""Shell function `resolve NAME`, for scripts that begin with `ENTER_FLOW`: prints `name ADDRESS` up to eight times.

Its status is 127 if the host has no tool, and 125 if the container's view could not be set up.
"""
