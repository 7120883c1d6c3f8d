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


def run_command(order: dict[str, Any]) -> dict[str, Any]:
    """Run one command until it ends or times out."""
    try:
        child = subprocess.Popen(
            order["argv"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            start_new_session=True,
        )
    except OSError as error:
        return {"error": str(error)}
    try:
        out, err = child.communicate(order["stdin"].encode(), timeout=order["within"])
    except subprocess.TimeoutExpired:
        os.killpg(child.pid, signal.SIGKILL)
        child.wait()
        return {"error": "timeout"}
    texts = [base64.b64encode(each[:OUTPUT_MAX]).decode() for each in (out, err)]
    return {"code": child.returncode, "out": texts[0], "err": texts[1]}


def main(path: str) -> None:
    """Serve the serial line forever."""
    line = os.open(path, os.O_RDWR | os.O_NOCTTY)
    tty.setraw(line)
    one_at_a_time = threading.Lock()

    def say(what: dict[str, Any]) -> None:
        left = json.dumps(what).encode() + b"\n"
        with one_at_a_time:
            while left:
                left = left[os.write(line, left) :]

    def answer(number: int, text: str) -> None:
        say({"id": number, **run_command(json.loads(text))})

    say({"ready": True})
    left, orders = b"", dict[int, str]()
    while True:
        *lines, left = (left + os.read(line, 65536)).split(b"\n")
        for said in lines:
            try:
                part = json.loads(said)
            except ValueError:
                continue  # the end of a line whose start was sent before this program ran
            number = part["id"]
            orders[number] = orders.get(number, "") + part["piece"]
            say({"id": number, "read": True})
            if part["last"]:
                threading.Thread(target=answer, args=(number, orders.pop(number)), daemon=True).start()


if __name__ == "__main__":
    main(sys.argv[1])
