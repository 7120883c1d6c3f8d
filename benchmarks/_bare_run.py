"""The baseline for `netdiag diagnose`: import the libraries that a login needs, log in, and wait out the window."""

import asyncio
import sys
from importlib import import_module

import asyncssh

LIBRARIES = ("typer", "pydantic.main", "pydantic.fields", "yaml")
"""They parse the command line, the settings and the inventory, which name the host."""


async def main(address: str, port: str, window: str) -> None:
    for library in LIBRARIES:
        import_module(library)
    async with asyncssh.connect(address, int(port), client_keys=["id"], known_hosts="known_hosts", config=None) as host:
        await host.run(f"sleep {float(window)}", check=True)
        print("0 checks", flush=True)  # the benchmark waits for a report


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
