"""Controls a fleet of demo hosts from the command line.

python -m netdiag_demo up DIR [--hosts N] [--parts ipvs,vrrp] [--detach]
python -m netdiag_demo break FAULT · heal [FAULT] · exec HOST -- WORD... · list · down
"""

import argparse
import asyncio
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, Final

from netdiag_demo.fleet import control
from netdiag_demo.fleet.extra_hosts import PARTS
from netdiag_demo.fleet.faults import FAULTS
from netdiag_demo.fleet.fleet import Fleet
from netdiag_demo.fleet.machine import FleetError

Arguments = argparse.Namespace
START_TIMEOUT: Final = 120.0  # seconds


async def run_fleet(directory: Path, hosts: int, parts: list[str]) -> None:
    """Run a fleet until SIGINT or SIGTERM."""
    stop = asyncio.Event()
    for signal_number in (signal.SIGINT, signal.SIGTERM):
        asyncio.get_running_loop().add_signal_handler(signal_number, stop.set)
    async with Fleet.up(directory, hosts=hosts, parts=parts) as fleet, control.serve_requests(fleet):
        for name, node in fleet.hosts.items():
            print(f"{name:10} {node.address:15} {node.role.labels['role']}")
        for limitation in fleet.weak:
            print(f"limitation on this machine: {limitation}")
        options = f"-i {fleet.inventory_dir}/id_ed25519 -o UserKnownHostsFile={fleet.inventory_dir}/known_hosts"
        print(f"ssh {options} netdiag@{next(iter(fleet.hosts.values())).address}")
        print("Press Ctrl-C to stop the fleet.", flush=True)
        await stop.wait()


def start_fleet(args: Arguments) -> None:
    """Start a fleet and write its inventory to a directory. Does nothing if one is already running there."""
    running_fleets = [fleet for fleet in control.list_running_fleets() if fleet.directory == args.directory.resolve()]
    if running_fleets:
        print(f"a fleet is already running in {args.directory} (process {running_fleets[0].owner})")
    elif args.detach:
        start_detached(args.directory)
    else:
        asyncio.run(run_fleet(args.directory, args.hosts, [part for part in args.parts.split(",") if part]))


def start_detached(directory: Path) -> None:
    """Run the fleet in a background process that writes its output to fleet.log in the directory."""
    directory.mkdir(parents=True, exist_ok=True)
    log = directory / "fleet.log"
    argv = [sys.executable, "-m", "netdiag_demo", *(word for word in sys.argv[1:] if word != "--detach")]
    with log.open("w") as log_file:
        process = subprocess.Popen(
            argv, stdin=subprocess.DEVNULL, stdout=log_file, stderr=log_file, start_new_session=True
        )
    deadline = time.monotonic() + START_TIMEOUT
    while process.poll() is None and time.monotonic() < deadline:
        if any(fleet.owner == process.pid for fleet in control.list_running_fleets()):
            print(log.read_text(), end="")
            return
        time.sleep(0.1)
    if process.poll() is None:
        process.terminate()
    raise FleetError(log.read_text().strip() or f"the fleet did not start within {START_TIMEOUT:.0f} s")


def send_request(args: Arguments, **fields: Any) -> dict[str, Any]:
    """Send a request to the selected fleet."""
    return asyncio.run(control.send_request(control.select_fleet(args.directory), **fields))


def break_fleet(args: Arguments) -> None:
    """Inject a fault. `list` shows all faults."""
    send_request(args, do="break", fault=args.fault)
    print(f"{FAULTS[args.fault].host}: {FAULTS[args.fault].symptoms}")


def heal_fleet(args: Arguments) -> None:
    """Remove a fault, or all faults."""
    send_request(args, do="heal", fault=args.fault)


def run_on_host(args: Arguments) -> None:
    """Run a command on a host as root, without SSH."""
    stdin = "" if sys.stdin.isatty() else sys.stdin.read()
    result = send_request(args, do="exec", host=args.host, argv=args.words, stdin=stdin, within=args.within)
    sys.stdout.write(result["out"])  # noqa: TID251 - as the command wrote it
    sys.stderr.write(result["err"])  # noqa: TID251
    sys.exit(result["code"])


def stop_fleets(args: Arguments) -> None:
    """Stop the selected fleet, or all fleets."""
    for fleet in control.list_running_fleets():
        if args.directory is None or fleet.directory == args.directory.resolve():
            control.stop_fleet(fleet)


def list_fleets(args: Arguments) -> None:
    """List all faults, the running fleets and their active faults."""
    for fault in FAULTS.values():
        kind = "harmless" if fault.harmless else ""
        print(f"{fault.name:28} {fault.part:7} {fault.host:9} {kind:8}  {fault.symptoms}")
    for fleet in control.list_running_fleets():
        if args.directory is None or fleet.directory == args.directory.resolve():
            state = asyncio.run(control.send_request(fleet, do="list"))
            print(f"\nfleet in {fleet.directory}; active faults: {', '.join(state['broken']) or 'none'}")
            for name, (address, role) in state["hosts"].items():
                print(f"  {name:10} {address:15} {role}")


def record_fleet(_: Arguments) -> None:
    """Regenerate the recordings used on machines that cannot run a fleet."""
    from netdiag_demo.fleet.recorder import renew_recordings  # noqa: PLC0415 - imports the probes and SSH, which only this command needs

    asyncio.run(renew_recordings())


COMMANDS: Final[Mapping[str, Callable[[Arguments], None]]] = {
    "up": start_fleet,
    "break": break_fleet,
    "heal": heal_fleet,
    "exec": run_on_host,
    "list": list_fleets,
    "down": stop_fleets,
    "record": record_fleet,
}


def parse_arguments() -> Arguments:
    """Parse the command line."""
    parser = argparse.ArgumentParser(prog="python -m netdiag_demo", description=__doc__)
    subparsers = parser.add_subparsers(required=True, dest="word")
    parsers = {name: subparsers.add_parser(name, help=handler.__doc__) for name, handler in COMMANDS.items()}
    parsers["up"].add_argument("directory", type=Path, help="directory for the inventory")
    parsers["up"].add_argument("--hosts", type=int, default=4, help="number of hosts (default: %(default)s)")
    parsers["up"].add_argument(
        "--parts", default="", help="additional groups of hosts, separated by commas: " + ", ".join(PARTS)
    )
    parsers["up"].add_argument(
        "--detach", action="store_true", help="run the fleet in the background and return once it is running"
    )
    parsers["break"].add_argument("fault", choices=list(FAULTS), metavar="FAULT", help="`list` shows all faults")
    parsers["heal"].add_argument("fault", choices=list(FAULTS), metavar="FAULT", nargs="?", help="default: all faults")
    parsers["exec"].add_argument(
        "--within", type=float, default=60.0, metavar="SECONDS", help="time limit (default: 60)"
    )
    parsers["exec"].add_argument("host", help="name of the host")
    parsers["exec"].add_argument("words", nargs="+", metavar="WORD", help="the command, after --")
    for name in ("break", "heal", "exec", "list", "down"):
        parsers[name].add_argument(
            "--in", dest="directory", type=Path, metavar="DIR", help="directory of the fleet, if several are running"
        )
    return parser.parse_args()


def main() -> None:
    """Run the command that the arguments select."""
    if os.environ.get("PYTHONPATH") is None:  # a detached fleet imports the same code
        os.environ["PYTHONPATH"] = str(Path(__file__).parents[1])
    args = parse_arguments()
    try:
        COMMANDS[args.word](args)
    except (FleetError, ValueError) as error:
        sys.exit(f"netdiag demo: {error}")


if __name__ == "__main__":
    main()
