"""Reads the recorded output of real hosts."""

from bot.probes.ipvs import tables as _ipvs
from tests.public_samples import find_public_sample


def read_sample(name: str) -> list[str]:
    return find_public_sample(f"samples/{name}").read_text(errors="replace").splitlines()


def parse_ipvs_table(rows: list[str]) -> dict[str, list[_ipvs.RealServerRow]]:
    """Return the real servers by service name. Titles and empty lines are ignored."""
    servers_by_service: dict[str, list[_ipvs.RealServerRow]] = {}
    name = ""
    for row in rows:
        if row.startswith("  ->") and "RemoteAddress" not in row:
            servers_by_service[name].append(_ipvs.parse_real_server(row))
        elif row.startswith(("TCP", "UDP", "FWM")):
            name = _ipvs.parse_virtual_service(row).name
            servers_by_service.setdefault(name, [])
    return servers_by_service
