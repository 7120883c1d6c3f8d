"""Opens a file descriptor that becomes readable when a process exits."""

import ctypes
import os

SYS_PIDFD_OPEN = 434


def open_pidfd(pid: int) -> int:
    """Like `os.pidfd_open`, which Python lacks if it was built with old kernel headers, as conda-forge's is."""
    descriptor: int = ctypes.CDLL(None, use_errno=True).syscall(SYS_PIDFD_OPEN, pid, 0)
    if descriptor < 0:
        code = ctypes.get_errno()
        raise OSError(code, os.strerror(code))
    return descriptor
