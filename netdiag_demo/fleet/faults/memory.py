"""Faults of TCP memory: data that a server does not read uses up the kernel's limit."""

from typing import Final

from netdiag_demo.fleet.faults.fault import InjectedFault, ScriptStep

# Uses only shell builtins, because starting a program in a guest is slow.
READ_TCP_PAGES: Final = """\
pages() {
    while read -r said; do
        case $said in TCP:*) pages=${said##* } ;; esac
    done </proc/net/sockstat
}
"""
# The server keeps its connections until it ends, so it is restarted. The kernel takes a moment to free the memory.
RELEASE_TCP_MEMORY: Final = f"""\
{READ_TCP_PAGES}unload tcp-memory
service hoard restart
becomes 'ss -Hltn "sport = :9000" | grep -q .'
becomes 'pages && [ $pages -lt 300 ]'
"""

FAULTS: Final = (
    InjectedFault(
        "tcp-memory-pressure",
        "memory",
        "mem-1",
        "TCP memory is between the second and the third value of tcp_mem",
        inject=(
            # Each connection holds about 23 pages, so that the total is midway between the two limits.
            ScriptStep("client-3", "load tcp-memory-pressure unread @NET@.236 9000 65 60000"),
            ScriptStep("mem-1", f"{READ_TCP_PAGES}becomes 'pages && [ $pages -gt 1200 ]'"),
        ),
        heal=(ScriptStep("client-3", "unload tcp-memory-pressure"), ScriptStep("mem-1", RELEASE_TCP_MEMORY)),
    ),
    InjectedFault(
        "tcp-memory-exhausted",
        "memory",
        "mem-1",
        "TCP memory is above the third value of tcp_mem, and 'TCP: out of memory' in the kernel log",
        inject=(
            ScriptStep("client-3", "load tcp-memory-exhausted unread @NET@.236 9000 1100 20000"),
            ScriptStep("mem-1", "load tcp-memory orphans @NET@.239 9000 3"),
            ScriptStep(
                "mem-1",
                f"{READ_TCP_PAGES}becomes 'pages && [ $pages -gt 1800 ] && dmesg | grep -q \"TCP: out of memory\"'",
            ),
        ),
        heal=(
            ScriptStep("client-3", "unload tcp-memory-exhausted; service hoard restart"),
            ScriptStep("mem-1", RELEASE_TCP_MEMORY),
        ),
    ),
)
