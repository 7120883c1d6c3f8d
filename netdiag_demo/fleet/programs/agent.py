"""Runs commands in a guest that it receives over the serial line. Needs neither sshd nor a network.

Usage: agent.py TTY. Input: JSON lines {"id", "piece", "last"}, each answered with {"id", "read"}. The pieces of one id
together are a JSON text {"argv", "stdin", "within"}. Output after the command has ended: {"id", "code", "out", "err"},
or {"id", "error"} if there is no exit code. Commands run in parallel.
"""

import base64
import json
import os
import signal
import subprocess
import sys
import threading
import tty
from typing import Any

OUTPUT_MAX = 4 << 20  # maximum bytes of each output stream in an answer


def run_command(request: dict[str, Any]) -> dict[str, Any]:
    """Run one command until it ends or times out."""
    try:
        child = subprocess.Popen(
            request["argv"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            start_new_session=True,
        )
    except OSError as error:
        return {"error": str(error)}
    try:
        out, err = child.communicate(request["stdin"].encode(), timeout=request["within"])
    except subprocess.TimeoutExpired:
        os.killpg(child.pid, signal.SIGKILL)
        child.wait()
        return {"error": "timeout"}
    return {
        "code": child.returncode,
        "out": base64.b64encode(out[:OUTPUT_MAX]).decode(),
        "err": base64.b64encode(err[:OUTPUT_MAX]).decode(),
    }


def main(path: str) -> None:
    """Serve the serial line forever."""
    tty_fd = os.open(path, os.O_RDWR | os.O_NOCTTY)
    tty.setraw(tty_fd)
    write_lock = threading.Lock()

    def send(message: dict[str, Any]) -> None:
        buffer = json.dumps(message).encode() + b"\n"
        with write_lock:
            while buffer:
                buffer = buffer[os.write(tty_fd, buffer) :]

    def answer(request_id: int, text: str) -> None:
        send({"id": request_id, **run_command(json.loads(text))})

    send({"ready": True})
    buffer = b""
    partial_requests = dict[int, str]()
    while True:
        *lines, buffer = (buffer + os.read(tty_fd, 65536)).split(b"\n")
        for raw_line in lines:
            try:
                frame = json.loads(raw_line)
            except ValueError:
                continue  # the end of a line whose start was sent before this program ran
            request_id = frame["id"]
            partial_requests[request_id] = partial_requests.get(request_id, "") + frame["piece"]
            send({"id": request_id, "read": True})
            if frame["last"]:
                threading.Thread(
                    target=answer, args=(request_id, partial_requests.pop(request_id)), daemon=True
                ).start()


if __name__ == "__main__":
    main(sys.argv[1])
