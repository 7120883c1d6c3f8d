"""Installs the built package for tests that run it as another user or on another host.

Neither may be able to read this checkout, so the installation has its own copy of everything, and can be moved.
"""

import re
import shutil
import subprocess
import sys
import tempfile
import zipfile
from collections.abc import Iterator
from importlib.metadata import Distribution, PackageNotFoundError, distribution
from pathlib import Path

from tests.fakes.permissions import is_public

ROOT = Path(__file__).parents[2]


def install_netdiag(prefix: Path) -> Path:
    """Create `prefix` with the wheel and its libraries, readable for everyone and without pip. Returns its Python."""
    _create_environment(prefix)
    site = prefix / "lib" / f"python3.{sys.version_info.minor}" / "site-packages"
    with tempfile.TemporaryDirectory() as directory:
        subprocess.run(
            [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", directory], cwd=ROOT, check=True
        )
        (wheel,) = Path(directory).glob("*.whl")
        with zipfile.ZipFile(wheel) as archive:
            archive.extractall(site)
    # An installer compiles them too.
    subprocess.run([sys.executable, "-m", "compileall", "-q", site / "bot", site / "netdiag_demo"], check=True)
    entries = {
        library.locate_file(file.parts[0])
        for library in _list_locked_libraries()
        for file in library.files or ()
        if file.parts[0] not in ("..", "__pycache__")
    }
    subprocess.run(["cp", "-RL", "--preserve=timestamps", *entries, site], check=True)
    subprocess.run(["chmod", "-R", "a+rX", prefix], check=True)
    return prefix / "bin" / "python3"


def _create_environment(prefix: Path) -> None:
    """A virtual environment needs the original Python, which pyenv or uv install in a user's private directory."""
    base = Path(sys.base_prefix).resolve()
    if is_public(base):
        subprocess.run([sys.executable, "-m", "venv", "--without-pip", "--copies", prefix], check=True)
    else:
        shutil.copytree(base, prefix, symlinks=True, ignore=shutil.ignore_patterns("site-packages", "test"))


def _list_locked_libraries() -> Iterator[Distribution]:
    """Only the runtime dependencies: test dependencies would hide a missing one."""
    for name in re.findall(r"^([\w.-]+)==", (ROOT / "requirements.lock").read_text(), re.MULTILINE):
        try:
            yield distribution(name)
        except PackageNotFoundError:
            continue  # for another platform, or another Python
