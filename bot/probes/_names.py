"""Resolves a name the way programs on a host or in a container do, with the host's tools only.

For a container, the host's resolver runs in the container's network and UTS namespaces, and in a throwaway mount
namespace whose /etc holds nothing but the settings that were picked from the container's files. The C library then
applies the search list, `ndots`, the TCP fallback and address selection itself.
"""

from shlex import quote

from bot.probes._container_files import READ_INSIDE

MAX_HOSTS_BYTES = 4 * 1024 * 1024
MAX_CONF_BYTES = 65_536

# A name that is missing from a truncated file may still be in the rest of it.
_PICK_HOSTS = r"""
{ bytes += length($0) + 1; sub(/#.*/, ""); gsub(/\r/, " ") }
$1 ~ /^[0-9A-Fa-f:.]+$/ && length($1) < 46 && found < 32 {
  for (i = 2; i <= NF; i++) if (tolower($i) == tolower(name)) { print $1, name; found++; break }
}
END { exit (!found && bytes >= most) }
"""

_PICK_RESOLV_CONF = r"""
BEGIN {
  valid["nameserver"] = "^[0-9A-Fa-f:.]+(%[A-Za-z0-9_.-]+)?$"; valid["search"] = valid["domain"] = "^[A-Za-z0-9_.-]+$"
  valid["options"] = "^((ndots|timeout|attempts):[0-9]+|rotate|edns0|use-vc|no-aaaa|no-tld-query|" \
    "single-request(-reopen)?)$"
}
/^[a-z]/ && ($1 in valid) {
  line = $1
  for (i = 2; i <= NF && $i !~ /^[#;]/; i++) if ($i ~ valid[$1]) line = line " " $i
  if (line != $1) print line
}
"""

# Every other word would name a library to load.
_PICK_SOURCES = r"""
{ sub(/#.*/, ""); sub(/:/, " ") }
$1 == "hosts" { for (i = 2; i <= NF; i++) if ($i ~ /^(files|dns)$/ && !seen[$i]++) sources = sources " " $i }
END { print (sources == "" ? " files dns" : sources) }
"""

# unshare before util-linux 2.27 leaves mounts shared with the host, so nothing is mounted until they are private.
# nscd would answer from the host's files. nslookup does not read the hosts file.
_LOOK_UP_ISOLATED = r"""
name=$1 hosts=$2 conf=$3 sources=$4; shift 4
mount -n --make-rprivate / || exit 125
[ ! -d /var/run/nscd ] || mount -n -t tmpfs netdiag /var/run/nscd || exit 125
mount -n -t tmpfs netdiag /etc && printf '%s\n' "$hosts" >/etc/hosts && printf '%s\n' "$conf" >/etc/resolv.conf &&
  echo "hosts:$sources" >/etc/nsswitch.conf && echo 'multi on' >/etc/host.conf || exit 125
case $*,$hosts in
  *nslookup,?*) echo Name:; while read -r address rest; do echo "Address $address"; done </etc/hosts ;;
  *) "$@" "$name" ;;
esac
case $? in 125 | 126 | 127) exit 125 ;; esac # the tool did not start; any other failure means no address
"""

RESOLVE = (
    READ_INSIDE
    + f"""
resolve_inside() {{ # name, then the command that looks it up
  name=$1; shift
  hosts=$(read_inside "$flow_pid" /etc/hosts {MAX_HOSTS_BYTES} |
    awk -v name="$name" -v most={MAX_HOSTS_BYTES} {quote(_PICK_HOSTS)}) ||
    {{ echo "the container's /etc/hosts is too large to search" >&2; return 125; }}
  conf=$(read_inside "$flow_pid" /etc/resolv.conf {MAX_CONF_BYTES} | awk {quote(_PICK_RESOLV_CONF)}) &&
    sources=$(read_inside "$flow_pid" /etc/nsswitch.conf {MAX_CONF_BYTES} | awk {quote(_PICK_SOURCES)}) &&
    nsenter -t "$flow_pid" -n -u unshare -m sh -c {quote(_LOOK_UP_ISOLATED)} sh "$name" "$hosts" "$conf" "$sources" "$@"
}}
"""
    + r"""
resolve() { # name, then an optional prefix such as `timeout 3`
  name=$1; shift
  if command -v getent >/dev/null; then set -- "$@" getent ahosts
  elif command -v nslookup >/dev/null; then set -- "$@" nslookup
  else echo "getent: not found" >&2; return 127
  fi
  if sees_host_files "$flow_pid"; then said=$(at "$@" "$name")
  else said=$(resolve_inside "$name" "$@") || return 125
  fi
  printf '%s\n' "$said" | awk '
    /^Name:/ { on = 1 }
    { address = $2 == "STREAM" ? $1 : on && /^Address/ ? $NF : "" }
    address != "" && !told[address]++ && ++n < 9 { print "name " address }'
}
"""
)
"""Shell function `resolve NAME`, for scripts that begin with `ENTER_FLOW`: prints `name ADDRESS` up to eight times.

Its status is 127 if the host has no tool, and 125 if the container's view could not be set up.
"""
