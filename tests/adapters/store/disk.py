"""Runs a test on a disk of its own, which can become read-only."""

import asyncio
import ctypes
import multiprocessing
import subprocess
import sys
from collections.abc import Awaitable, Callable
from pathlib import Path

import pytest

CLONE_NEWNS = 0x00020000
EXIT_CANNOT_MOUNT = 77
TIMEOUT = 120


def run_on_disk(test: Callable[[Path], Awaitable[None]], disk: Path) -> None:
    """Run a test in a process with an empty private disk. It is skipped without permission to mount."""
    disk.mkdir()
    process = multiprocessing.get_context("fork").Process(target=_mount_and_run, args=(test, disk))
    process.start()
    process.join(TIMEOUT)
    if process.exitcode is None:
        process.kill()
    if process.exitcode == EXIT_CANNOT_MOUNT:
        pytest.skip("no mount namespace here")
    assert process.exitcode == 0, "see what it printed"


def remount(disk: Path, access: str) -> None:
    """Make the disk read-only ("ro") or writable ("rw")."""
    subprocess.run(["mount", "-o", f"remount,{access}", disk], check=True)


def _mount_and_run(test: Callable[[Path], Awaitable[None]], disk: Path) -> None:
    if ctypes.CDLL(None).unshare(CLONE_NEWNS):
        sys.exit(EXIT_CANNOT_MOUNT)
    for args in (["--make-rprivate", "/"], ["-t", "tmpfs", "none", disk]):
        if subprocess.run(["mount", *args], check=False).returncode:
            sys.exit(EXIT_CANNOT_MOUNT)
    asyncio.run(test(disk))
