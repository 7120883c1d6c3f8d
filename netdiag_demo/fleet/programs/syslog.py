"""The syslog daemon of a demo host. It writes messages from /dev/log to /var/log/syslog in the traditional format.

Usage: syslog.py.
"""

import os
import re
import signal
import socket
import sys
from pathlib import Path

SOCKET = Path("/dev/log")
LOG_FILE = "/var/log/syslog"
TIMESTAMPED_MESSAGE = re.compile(r"(?:<\d+>)?([A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d) (.*)", re.DOTALL)
LOG_MAX = 4 << 20  # maximum size of the log in bytes; then it is truncated


def main() -> None:
    """Write messages forever."""
    Path("/proc/self/comm").write_text("syslogd")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    SOCKET.unlink(missing_ok=True)
    listener = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
    listener.bind(str(SOCKET))
    SOCKET.chmod(0o666)
    host = socket.gethostname()
    log = open(LOG_FILE, "a", buffering=1)  # noqa: SIM115 - stays open
    while True:
        match = TIMESTAMPED_MESSAGE.fullmatch(listener.recv(65536).decode(errors="replace").rstrip("\n\0"))
        if match:
            log.write(f"{match[1]} {host} {match[2]}\n")
        if log.tell() > LOG_MAX:
            os.ftruncate(log.fileno(), 0)


if __name__ == "__main__":
    main()
