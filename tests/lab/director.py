"""Observes the lab's IPVS director without netdiag: through a client, and in the kernel's table."""

from collections import Counter

from netdiag_demo import Fleet

CLIENT_SCRIPT = """\
import socket, sys
for _ in range(int(sys.argv[3])):
    try:
        print(socket.create_connection((sys.argv[1], int(sys.argv[2])), timeout=1).recv(64).decode().strip())
    except OSError as error:
        print(type(error).__name__)
"""


async def count_responses(fleet: Fleet, port: int, count: int = 8) -> Counter[str]:
    """Return what a client of the service receives on each connection."""
    fields = fleet.fill("@NET@.220"), str(port), str(count)
    output = await fleet.sh("client-1", '. /etc/netdiag-demo/env; "$PYTHON" -I -S -c "$@"', CLIENT_SCRIPT, *fields)
    return Counter(output.split())


async def read_real_servers(fleet: Fleet, port: int) -> dict[str, tuple[str, ...]]:
    """Return the real servers of a service with forwarding method and weight, from the kernel's table."""
    rows = await fleet.sh("lb-1", f"ipvsadm -Sn | grep -- '-a -t {fleet.fill('@NET@.220')}:{port} '")
    return {fields[4]: tuple(fields[5:]) for fields in map(str.split, rows.splitlines())}
