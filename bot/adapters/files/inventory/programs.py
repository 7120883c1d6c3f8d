"""Runs inventory scripts and Ansible, as a subprocess because its modules are internal and GPL-licensed."""

import json
import os
import re
import stat
import subprocess
from base64 import b64decode
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from shutil import which
from tempfile import NamedTemporaryFile
from typing import Any

from bot.adapters.files.inventory.ansible_groups import check_size
from bot.adapters.files.inventory.host_count import check_json_hosts
from bot.adapters.files.limited_run import TooMuchOutput, run_limited
from bot.core.errors import ConfigError
from bot.core.text import sanitize_text

TIMEOUT_SECONDS = 60.0
"""Timeout in seconds. Cloud APIs return thousands of machines page by page."""
MAX_OUTPUT = 256_000_000
MAX_HOST_OUTPUT = 64_000_000
"""For all `--host` calls together. A script that ignores its arguments prints every host in each of them."""
INVENTORY_PROGRAM = "ansible-inventory"
ADHOC_PROGRAM = "ansible"

_HOST_RESULT = re.compile(r"^(\S.*?) \| [A-Z]+!? => (?=\{)", re.MULTILINE)
_VALUE_TEMPLATE = "{{ None if NAME | default(None) is none else NAME | string | b64encode }}"
"""Encoded, because since 2.22 Ansible would display a user name or address from Vault as `$REDACTED$`."""
_QUIET_ENVIRONMENT = {
    "ANSIBLE_DEPRECATION_WARNINGS": "0",
    "ANSIBLE_INVENTORY_UNPARSED_FAILED": "1",
    "ANSIBLE_LOCALHOST_WARNING": "0",
    "ANSIBLE_NOCOLOR": "1",
    "ANSIBLE_RETRY_FILES_ENABLED": "0",
    "ANSIBLE_STDOUT_CALLBACK": "minimal",
}


def is_installed(program: str) -> bool:
    return which(program) is not None


def run_script(file: Path) -> Any:
    """Run an inventory script and return its groups and hosts. Raises ConfigError."""
    if file.stat().st_mode & stat.S_IWOTH:
        raise ConfigError(f"{file}: this script is world-writable; run chmod o-w {file}")
    result = _parse_object(_run([str(file.absolute()), "--list"], file.parent), file)
    if "_meta" not in result:  # an old-style script, which must be called once per host
        names = {str(name) for body in result.values() for name in _list_hosts(body)}
        check_size(file, len(names))
        result["_meta"] = {"hostvars": _read_each_host(file, names)}
    return result


def _read_each_host(file: Path, names: set[str]) -> dict[str, Any]:
    hostvars = {}
    total_output_size = 0
    for name in names:
        text = _run([str(file.absolute()), "--host", name], file.parent)
        total_output_size += len(text)
        if total_output_size > MAX_HOST_OUTPUT:
            raise ConfigError(
                f"{file.name} printed more than {MAX_HOST_OUTPUT // 1_000_000} MB in all its --host calls; "
                'add "_meta" to its --list output'
            )
        hostvars[name] = _parse_object(text or "{}", file)
    return hostvars


def list_with_ansible(sources: Sequence[Path], directory: Path) -> Any:
    """The groups and hosts of an inventory as `ansible-inventory --list` prints them. Raises ConfigError."""
    # Since 2.22, Ansible masks the values from Vault in what it displays, but not in an output file.
    text = _run([INVENTORY_PROGRAM, *_source_arguments(sources), "--list", "--output", "/dev/stdout"], directory)
    json_start = max(text.find("{"), 0)
    return _parse_object(text[json_start:], sources[0])


def compute_with_ansible(
    sources: Sequence[Path], directory: Path, hosts: Sequence[str], variables: Sequence[str]
) -> dict[str, Mapping[str, Any]]:
    """Evaluate variables with Ansible. A host that fails has the reason under the key "". Raises ConfigError."""
    templates = {name: _VALUE_TEMPLATE.replace("NAME", name) for name in variables}
    with NamedTemporaryFile("w", prefix="netdiag-", suffix=".hosts") as limit_file:
        limit_file.write("".join(f"{name}\n" for name in hosts))
        limit_file.flush()
        debug_arguments = ["-m", "ansible.builtin.debug", "-a", json.dumps({"msg": templates})]
        argv = [
            ADHOC_PROGRAM,
            "all",
            *_source_arguments(sources),
            "--limit",
            f"@{limit_file.name}",
            "--forks",
            "20",
            *debug_arguments,
        ]
        text = _run(argv, directory, accepted_statuses=(0, 2, 4))
    decoder = json.JSONDecoder()
    result = dict[str, Mapping[str, Any]]()
    for answer in _HOST_RESULT.finditer(text):
        with suppress(ValueError):
            task_result, _ = decoder.raw_decode(text, answer.end())
            message = task_result.get("msg")
            if isinstance(message, dict):
                result[answer[1]] = {name: _decode_value(value) for name, value in message.items()}
            else:
                result[answer[1]] = {"": sanitize_text(str(message), 200)}
    return result


def _decode_value(value: str | None) -> str | None:
    if value is None:
        return None
    return b64decode(value).decode()


def _source_arguments(sources: Sequence[Path]) -> list[str]:
    return [word for source in sources for word in ("-i", str(source.absolute()))]


def _list_hosts(body: Any) -> Sequence[Any]:
    hosts = body.get("hosts") if isinstance(body, dict) else body
    return hosts if isinstance(hosts, list) else ()


def _parse_object(text: str, file: Path) -> dict[str, Any]:
    check_json_hosts(str(file), text)
    try:
        value = json.loads(text)
    except (ValueError, RecursionError) as error:
        raise ConfigError(f"{file}: its output is not JSON: {error}") from None
    if not isinstance(value, dict):
        raise ConfigError(f"{file}: its output is not a JSON object with groups")
    return value


def _run(argv: Sequence[str], directory: Path, accepted_statuses: Sequence[int] = (0,)) -> str:
    """The output of a program. Raises ConfigError if it fails, takes too long or prints too much."""
    name = Path(argv[0]).name
    try:
        status, output, stderr = run_limited(
            argv, TIMEOUT_SECONDS, MAX_OUTPUT, cwd=directory, env={**os.environ, **_QUIET_ENVIRONMENT}
        )
    except OSError as error:
        raise ConfigError(f"{argv[0]}: cannot be run ({error.strerror})") from None
    except TooMuchOutput:
        raise ConfigError(f"{name} printed more than {MAX_OUTPUT // 1_000_000} MB") from None
    except subprocess.TimeoutExpired:
        raise ConfigError(f"{name} timed out after {TIMEOUT_SECONDS:.0f} s") from None
    if status not in accepted_statuses:
        message = _extract_error(stderr[:100_000].decode(errors="replace"))
        detail = f": {message}" if message else ""
        raise ConfigError(f"{name} failed with status {status}{detail}")
    return output.decode(errors="replace")


def _extract_error(text: str) -> str:
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    error_lines = [line for line in lines if "ERROR" in line or "Failed to parse" in line]
    relevant_lines = error_lines[:2] or lines[-1:]
    return sanitize_text("; ".join(dict.fromkeys(relevant_lines)), 300)
