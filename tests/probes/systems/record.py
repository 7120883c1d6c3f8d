"""Records the probes' output on Debian 12, Debian 13 and BusyBox. Run as root: python -m tests.probes.systems.record

Each guest has its own kernel and an isolated network, so a recording contains nothing of this computer.
"""

import base64
import secrets
import sys
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from bot.core.timestamps import format_timestamp
from bot.core.visit.program import compose_program, with_dependencies
from bot.core.visit.recording import dump_recording, make_recording
from bot.probes import catalog, load_default_visit
from tests.machines.guest import Guest
from tests.machines.network import open_network, unavailable_reason
from tests.machines.roots import RELEASES

HERE = Path(__file__).parent
PROBE_TIMEOUT = 120
"""Starting a process is slow in User-Mode Linux."""


def prepare(guest: Guest) -> None:
    guest.write("/srv/hold_sockets.py", (HERE / "hold_sockets.py").read_text())
    guest.sh((HERE / "prepare.sh").read_text(), within=600)
    guest.wait_until("test -e /run/shop.ready && ip address show bond0 | grep -q 10.1.0.100")


def install_busybox(guest: Guest) -> str:
    """Return the command of a shell that sees no other programs."""
    binary = base64.b64encode(Path("/bin/busybox").read_bytes()).decode()
    guest.sh("cd /opt; base64 -d >busybox; chmod +x busybox; mkdir bin; /opt/busybox --install -s bin", stdin=binary)
    return "unshare --mount sh -ec 'mount --bind /opt/bin /usr/sbin; mount --bind /opt/bin /usr/bin; exec sh'"


def record(guest: Guest, system: str, shell: str) -> None:
    probes = [replace(probe, timeout=PROBE_TIMEOUT) for probe in with_dependencies(load_default_visit(), catalog())]
    nonce = secrets.token_hex(16)
    taken = format_timestamp(datetime.now(UTC))
    output = guest.run(shell, stdin=compose_program(probes, nonce=nonce), within=900)
    assert output.status == 0, output.stderr
    recording = make_recording(output.stdout.encode(), probes, nonce, host=guest.name, taken=taken, root=True)
    (HERE / f"{system}.yaml").write_text(dump_recording(recording))


def main() -> None:
    if reason := unavailable_reason():
        sys.exit(reason)
    with open_network() as network:
        for release in RELEASES:
            with Guest(network, "web", release, address="10.91.0.10") as guest:
                prepare(guest)
                record(guest, release, "sh")
                if release == "debian12":
                    record(guest, "busybox", install_busybox(guest))


if __name__ == "__main__":
    main()
