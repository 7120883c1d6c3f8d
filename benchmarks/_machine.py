"""Describes the machine on which the benchmarks run."""

import os
import platform
import re
import shutil
import subprocess
from collections.abc import Mapping
from importlib import metadata
from pathlib import Path

REPORTED_PACKAGES = ("asyncssh", "parallel-ssh", "slack-bolt", "ssh2-python")


def describe_machine() -> Mapping[str, str]:
    """Cores, memory, kernel, load and versions of the programs that matter, as text."""
    facts = {
        "cores": str(len(os.sched_getaffinity(0))),
        "processor": _read_field("/proc/cpuinfo", "model name"),
        "memory": _read_field("/proc/meminfo", "MemTotal"),
        "kernel": f"{platform.system()} {platform.release()}",
        "system": _read_field("/etc/os-release", "PRETTY_NAME", "=").strip('"'),
        "load before": f"{os.getloadavg()[0]:.1f}",
        "python": platform.python_version(),
        "openssh": _openssh_version(),
        "sh": Path(shutil.which("sh") or "sh").resolve().name,
        **{name: version for name in REPORTED_PACKAGES if (version := _package_version(name))},
    }
    return {name: text for name, text in facts.items() if text}


def summarize_machine(facts: Mapping[str, str]) -> str:
    """The most important of these facts in one line, for a page."""
    template_by_fact = {"cores": "{} cores", "processor": "{}", "kernel": "{}", "load before": "load {}"}
    return ", ".join(template.format(facts[name]) for name, template in template_by_fact.items() if name in facts)


def _read_field(path: str, name: str, separator: str = ":") -> str:
    try:
        text = Path(path).read_text(errors="replace")
    except OSError:
        return ""
    match = re.search(rf"^{re.escape(name)}\s*{separator}\s*(.+)$", text, re.MULTILINE)
    return match[1].strip() if match else ""


def _openssh_version() -> str:
    try:
        result = subprocess.run(["ssh", "-V"], capture_output=True, text=True, timeout=10, check=False)
    except OSError:
        return ""
    return result.stderr.strip().partition(",")[0]


def _package_version(package: str) -> str:
    try:
        return metadata.version(package)
    except metadata.PackageNotFoundError:
        return ""
