"""Measures the CPU time of node_exporter with its default collectors. Call this in the benchmark's own namespaces."""

import os
import subprocess
import time
from http.client import HTTPConnection
from pathlib import Path

PROGRAM = "prometheus-node-exporter"
"""The program, and its Debian package."""
SCRAPES = 60
"""Fifteen minutes, at an interval of 15 s."""
_PORT = 9100
_START_SECONDS = 20


def measure_node_exporter() -> dict[str, float]:
    """Milliseconds for `SCRAPES` scrapes in a row. Its start, and the idle time between scrapes, are not included."""
    with subprocess.Popen([PROGRAM, f"--web.listen-address=127.0.0.1:{_PORT}"], stderr=subprocess.DEVNULL) as exporter:
        try:
            connection = _connect()
            _scrape(connection)
            cpu_before = _read_cpu_ms(exporter.pid)
            for _ in range(SCRAPES):
                _scrape(connection)
            connection.close()
            return {"cpu": _read_cpu_ms(exporter.pid) - cpu_before}
        finally:
            exporter.terminate()


def _connect() -> HTTPConnection:
    connection = HTTPConnection("127.0.0.1", _PORT, timeout=30)
    deadline = time.monotonic() + _START_SECONDS
    while True:
        try:
            connection.connect()
        except ConnectionRefusedError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.05)
        else:
            return connection


def _scrape(connection: HTTPConnection) -> None:
    connection.request("GET", "/metrics", headers={"Accept-Encoding": "gzip"})  # as Prometheus does
    response = connection.getresponse()
    response.read()
    if response.reason != "OK":
        raise RuntimeError(f"node_exporter answered {response.status}")


def _read_cpu_ms(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].split()
    user_ticks, system_ticks = fields[11:13]
    return (int(user_ticks) + int(system_ticks)) * 1000 / os.sysconf("SC_CLK_TCK")
