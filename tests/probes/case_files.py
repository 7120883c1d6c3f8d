"""The case files of the probes."""

from pathlib import Path

CASES = sorted((Path(__file__).parent / "cases").glob("*/*.yaml"))
