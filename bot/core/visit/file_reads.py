r"""Loads the shell and awk code that reads the host's files once for all probes of a sample, with one grep and one awk.

A probe's `Gather.awk` is a function with the probe's name. It has no arguments. Its parameter list declares all its
variables, because awk has no other local variables. The names of its helper functions begin with the name of the probe.
It can read:

- `ROWS[path]` and `ROW[path, n]`: the number of lines that were read from a file, and each line, from 1. A file without
  lines is empty or does not exist.
- `SPACES`, `ID[i]`, `PID[i]`, `MEMBERS[i]`: the network namespaces, as in `$NETNS`. `OWN` is the index of the visit's
  own namespace (0 if it is not in the list). `net(i, "snmp")` is the path of a file of one of them.
- `counter(path, group, name)`: a value of netstat or snmp, by the kernel's names; "" if the kernel has no such counter.
  `counter6(path, name)` is one of snmp6. Both return only the last 15 digits (`low_digits`), so that differences are
  exact. `sockets_of(i, group, name)` is a value of sockstat or sockstat6. These files are read when first needed,
  once per sample (`file_text`). If `Gather.files` lists snmp6 anyway, its pairs are in `SIX[path]`, not in `ROW`.
- `is_idle(i)`: true if the namespace has sent and received no packet since the first sample, and has as many sockets.
  Its counters then need not be read again. It must be called in the first sample too, where it is false. IPv6 packets
  other than TCP count only if the namespace had used IPv6 for more than autoconfiguration before the first sample.
- `all_sockets(i)`, `tcp4_sockets(i)`, `tcp6_sockets(i)`: the values of `sockets_of` that most probes need, cached.
- `has_only_tcp(i)`: true if all sockets of a container's namespace are in its TCP tables, so that its other tables need
  not be read. `has_only_tcp4(i)` is the same for IPv4 alone.
- `short_unix_table(i)`: the text of a container's file `unix`, or "" if it has more than 100 sockets.
- `default_routes(path, interfaces, gateways)`: the default routes in a file `route` or `ipv6_route`, the preferred one
  first. `is_default_route(word)` tests the words of one row.
- `read_tcp_listeners(path, most, listeners)`: the rows of the listeners in a file `tcp` or `tcp6`.
- `processes()`: the number of processes that were read with `pid/stat`. `PROC[n]` is the id of one, `NAME[pid]` its
  command, `AFTER[pid]` the fields of its stat line after the command.
- a long file of which only little is needed: read it with `getline` from its path, then `close` it. Other probes do not
  see it.
- `SAMPLE`, and `CARRIED[n]`, up to `LINES`: the lines that were carried so far in this visit. `has_record`,
  `read_records` and `index_records` select them by name (see records.awk).

It can call:

- `say(line)`: print a line of the section. `spaces()` prints `ID PID` of each network namespace, and an empty line.
- `ask(line)`: add a line to the script's `$PLAN`. The script only runs if there is at least one, which saves a process.
- `carry(line)`: pass a line to later sections, like writing to file descriptor 4.
"""

from bot.core.visit.records import READ_RECORDS
from bot.core.visit.scripts import read_script

DEFAULT_ROUTES = read_script(__name__, "default_routes.awk")
READ_TCP_TABLE = read_script(__name__, "tcp_table.awk")
"""awk functions for /proc/PID/net/tcp and tcp6, such as `read_tcp_listeners`. Gather functions always have them."""

AWK_LIBRARY = READ_RECORDS + DEFAULT_ROUTES + READ_TCP_TABLE + read_script(__name__, "gather_library.awk")

EXPAND_FILES_SCRIPT = read_script(__name__, "expand_files.sh")
DESCRIPTOR_COUNTS_SCRIPT = "sizes"
"""For `Gather.extra_script`: prints the descriptor count of every process, as `/proc/sizes:NUMBER /proc/PID/fd`."""

GATHER_ALONE = EXPAND_FILES_SCRIPT + read_script(__name__, "gather_alone.sh")
"""Runs before the script of a probe that is run alone: reads the files of its `Gather`."""

SKIP_NOTHING = "^ never $"
"""A pattern for `Gather.skip_pattern` that no line matches."""
