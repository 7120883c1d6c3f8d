"""An echo service that breaks after its third request, unless it was restarted, and a client for it.

stalling_service.py FAULT serve|request
"""

import itertools
import os
import resource
import signal
import socket
import sys
import threading
import time
from contextlib import suppress
from pathlib import Path

TCP = (socket.AF_INET, socket.SOCK_STREAM, ("127.0.0.1", 7001))
SOCKETS = {
    "udp-reader": (socket.AF_INET, socket.SOCK_DGRAM, ("127.0.0.1", 7001)),
    "unix-acceptor": (socket.AF_UNIX, socket.SOCK_STREAM, "\0echo"),
}


def serve(fault, endpoint, address):
    marker = Path(f"/run/{fault}.started")
    is_first_start = not marker.exists()
    marker.touch()
    resource.setrlimit(resource.RLIMIT_NOFILE, (128, 128))
    endpoint.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    endpoint.bind(address)
    if endpoint.type == socket.SOCK_STREAM:
        endpoint.listen(8)
    unread = []
    for number in itertools.count():
        is_broken = is_first_start and number >= 3
        with suppress(OSError):
            if is_broken and fault == "tcp-reader":
                unread.append(endpoint.accept())
            elif is_broken and fault == "eventfd-leak":
                while True:
                    os.eventfd(0)
            elif is_broken and fault == "stopped":
                os.kill(os.getpid(), signal.SIGSTOP)
            elif is_broken:
                threading.Event().wait()
            elif endpoint.type == socket.SOCK_DGRAM:
                endpoint.sendto(*endpoint.recvfrom(100))
            else:
                with endpoint.accept()[0] as client:
                    client.sendall(client.recv(100))
        time.sleep(0.01)


def request(endpoint, address):
    endpoint.settimeout(0.5)
    try:
        endpoint.connect(address)
        endpoint.send(b"served")
        print(endpoint.recv(100).decode())
    except OSError:
        print("failed")


if __name__ == "__main__":
    name, role = sys.argv[1:]
    family, socket_type, own_address = SOCKETS.get(name, TCP)
    with socket.socket(family, socket_type) as own_socket:
        if role == "serve":
            serve(name, own_socket, own_address)
        else:
            request(own_socket, own_address)
