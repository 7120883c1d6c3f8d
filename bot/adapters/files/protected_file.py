"""Reads a security-sensitive file, and rejects it if it is world-writable."""

import hashlib
import stat
from pathlib import Path

from bot.adapters.files.limited import read_limited
from bot.core.errors import ConfigError


def read_protected_file(file: Path, risk: str = "") -> tuple[bytes, str] | None:
    """The content and its SHA-256, or None if the file is missing. Raises ConfigError, which includes `risk`."""
    try:
        mode = file.stat().st_mode
        content = read_limited(file)
    except FileNotFoundError:
        return None
    except OSError as error:
        raise ConfigError(f"{file}: cannot be read ({error.strerror})") from error
    if mode & stat.S_IWOTH:
        raise ConfigError(f"{file}: the file is world-writable{risk}; run chmod o-w {file}")
    return content, hashlib.sha256(content).hexdigest()
