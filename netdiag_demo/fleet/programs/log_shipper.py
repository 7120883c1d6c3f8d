"""A log shipper that stops reading its pipe while it uploads a batch. The upload is simulated by a pause.

Usage: log_shipper.py PIPE. A server that logs to PIPE blocks in write(2) during each pause and accepts no connections.
It catches up at once afterwards, so a longer accept queue is enough to bridge the pause.
"""

import fcntl
import os
import select
import signal
import sys
import time

PIPE_BYTES = 4096  # the smallest pipe, so that the server blocks after a few requests
# A diagnosis samples the queue at 0, 1.5 and 3 s. With this period, at most one sample meets a drained queue.
PERIOD = 2.2
BATCH_SECONDS = 0.2


def read_batch(pipe: int) -> None:
    """Read and discard the records that arrive within BATCH_SECONDS."""
    deadline = time.monotonic() + BATCH_SECONDS
    while (remaining := deadline - time.monotonic()) > 0 and select.select([pipe], [], [], remaining)[0]:
        os.read(pipe, PIPE_BYTES)


def main(path: str) -> None:
    """Create the pipe if it is missing, and read a batch once per PERIOD."""
    with open("/proc/self/comm", "w") as comm:  # without pathlib, the start takes a third less time
        comm.write("log-shipper")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    if not os.path.exists(path):
        os.mkfifo(path)
    pipe = os.open(path, os.O_RDWR)  # also as a writer, so that a restart of the server is not the end of the file
    fcntl.fcntl(pipe, fcntl.F_SETPIPE_SZ, PIPE_BYTES)
    while True:
        time.sleep(PERIOD - BATCH_SECONDS)
        read_batch(pipe)


if __name__ == "__main__":
    main(sys.argv[1])
