"""The programs that run in the containers: `workload.py NAME ARGUMENT…`. They need only the standard library."""

import contextlib
import signal
import socket
import sys
import threading
import time

ANSWER = b"HTTP/1.0 200 OK\r\nContent-Length: 2\r\n\r\nok"
LIFETIME_SECONDS = 1800


def answer(client: socket.socket) -> bytes:
    """Returns the request."""
    request = b""
    with contextlib.suppress(OSError):
        request = client.recv(4096)
        client.sendall(ANSWER)
    return request


def listen(port: str, address: str = "") -> socket.socket:
    return socket.create_server((address, int(port)), backlog=4096)


def serve(port: str, address: str = "") -> None:
    """A healthy HTTP server."""
    server = listen(port, address)
    while True:
        with server.accept()[0] as client:
            answer(client)


def stall(port: str) -> None:
    """Accepts nothing for 2 s out of every 3, so its clients need a long accept queue."""
    server = listen(port)
    while True:
        time.sleep(2)
        busy_until = time.monotonic() + 1
        while time.monotonic() < busy_until:
            with server.accept()[0] as client:
                answer(client)


def leak(port: str) -> None:
    """Answers every request, but does not close the connection after one for /export."""
    server = listen(port)
    leaked = []
    while True:
        client = server.accept()[0]
        if b"/export" in answer(client):
            leaked.append(client)
        else:
            client.close()


def get(host: str, port: str) -> None:
    """Sends three requests a second, and prints `ok` or the error for each."""
    while True:
        try:
            with socket.create_connection((host, int(port)), timeout=2) as server:
                server.sendall(b"GET / HTTP/1.0\r\n\r\n")
                print("ok" if b" 200 " in server.recv(4096) else "failed: no answer", flush=True)
        except OSError as error:
            print(f"failed: {error}", flush=True)
        time.sleep(0.3)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    program = {item.__name__: item for item in (serve, stall, leak, get)}[sys.argv[1]]
    worker = threading.Thread(target=program, args=sys.argv[2:], daemon=True)
    worker.start()
    worker.join(LIFETIME_SECONDS)
