"""Each limit on a file, script or Git pack, at its real size: accepted just below, refused quickly far above."""

import json
import random
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.lab.playbooks import PLAYBOOKS
from tests.slow.capped import run_netdiag, write

pytestmark = pytest.mark.needs("root")

Files = dict[str, str]
KIB = 1024
MB = 1_000_000
HOSTS = {"inventory/hosts.yaml": "hosts: {a: {transport: local}}\n"}
POLICY = "people: {alice: {terminal: root}}\nrules: [{hosts: all, risk: [low], approve: never}]\n"
CLOCK = (PLAYBOOKS / "clock.yaml").read_text()
CASE = (PLAYBOOKS / "cases/clock/behind.yaml").read_text()
RECORDING = (PLAYBOOKS.parent / "netdiag_demo/fleet/recordings/node-1.yaml").read_text()
REPLAY = {"inventory/hosts.yaml": "hosts: {a: {transport: replay, recording: ../a.yaml}}\n"}
BASE_FILES = {"inventory/policy.yaml": POLICY, **HOSTS}
CONFIGURATION = {
    "policy.yaml": POLICY,
    "alerts.yaml": "channel: C0ALERTS\ndefault: {}\n",
    "oncall.yaml": "mentions: {per_hour: 10}\n",
    "sweeps.yaml": "sweeps: {fleet: {every: 15m, target: all}}\n",
    "netdiag.toml": "",
}


@dataclass(frozen=True)
class Limit:
    """`build` gives the files for a size. `below` is None where no valid input comes near the limit."""

    name: str
    build: Callable[[int], Files]
    below: int | None
    above: int
    message: str
    command: str = "inventory show a"
    seconds: float = 10
    """CPU time for the refusal, including about 1 s of startup."""


def repeat(line: str, count: int) -> str:
    return "".join(line.replace("@", str(number)) for number in range(1, count))


def pad(text: str, size: int) -> str:
    return text + "#" * (size - len(text.encode()))


def nest(levels: int) -> str:
    return "[" * levels + "]" * levels


def make_host_names(count: int) -> list[str]:
    return ["a", *(f"web-{number}" for number in range(1, count))]


def make_ansible_export(count: int) -> str:
    """The output of `ansible-inventory --list`."""
    variables = repeat('"web-@": {"ansible_port": 22}, ', count)
    hosts = json.dumps(make_host_names(count))
    return f'{{"_meta": {{"hostvars": {{{variables}"a": {{}}}}}}, "web": {{"hosts": {hosts}}}}}'


def make_grouped_inventory(count: int) -> str:
    groups = (f"    g{n}:\n      hosts:\n" + repeat(f"        w{n}-@:\n", 1000) for n in range(count // 1000))
    return "all:\n  hosts: {a: }\n  children:\n" + "".join(groups)


def make_aliased_inventory(count: int) -> str:
    return f"all:\n  hosts: {{a: }}\n  vars:\n    x: &x [{'1, ' * 1000}]\n    y: [{'*x, ' * (count // 1001)}]\n"


def make_inventory_script(body: str) -> Files:
    return {"inventory": f'#!/bin/sh\n{body}\necho \'{{"web": ["a"], "_meta": {{}}}}\'\n'}


def configuration_limits(name: str, file: str, text: str, command: str) -> Iterator[Limit]:
    yield Limit(
        f"{name}: bytes", lambda n: {**BASE_FILES, file: pad(text, n)}, 64 * KIB, 100 * MB, "65536 bytes", command
    )
    key = "a = " if file.endswith(".toml") else "a: "
    yield Limit(f"{name}: levels", lambda n: {**BASE_FILES, file: key + nest(n)}, None, 30_000, "20 levels", command)


TOO_MANY_HOSTS = "more than 100000 hosts"
DOCTOR = "doctor none --config inventory"
LINT = "playbooks lint"
TEST = "playbooks test"
PLAYBOOK_FILE = "playbooks/clock.yaml"
CASE_FILE = "playbooks/cases/clock/a.yaml"
LIMITS = [
    Limit("hosts: INI", lambda n: {"inventory": "a\n" + repeat("web-@\n", n)}, 100_000, 3 * MB, TOO_MANY_HOSTS),
    Limit("hosts: ranges", lambda n: {"inventory": "a\n" + repeat("w@-[1:9999]\n", n)}, 11, 1000, TOO_MANY_HOSTS),
    Limit(
        "hosts: own format",
        lambda n: {"inventory/hosts.yaml": "hosts:\n  a:\n" + repeat("  web-@: {port: 22}\n", n)},
        100_000,
        3 * MB,
        TOO_MANY_HOSTS,
    ),
    Limit(
        "hosts: Ansible YAML",
        lambda n: {"inventory/hosts.yml": make_grouped_inventory(n)},
        100_000,
        3 * MB,
        TOO_MANY_HOSTS,
    ),
    Limit(
        "hosts: one of several files",
        lambda n: {"inventory/a": "a\n", "inventory/b.yml": make_grouped_inventory(n)},
        1000,
        3 * MB,
        TOO_MANY_HOSTS,
    ),
    Limit(
        "hosts: JSON without a suffix", lambda n: {"inventory": make_ansible_export(n)}, 1000, 3 * MB, TOO_MANY_HOSTS
    ),
    Limit("hosts: JSON", lambda n: {"inventory/hosts.json": make_ansible_export(n)}, 100_000, 3 * MB, TOO_MANY_HOSTS),
    Limit(
        "hosts: script",
        lambda n: {"inventory": "#!/bin/sh\ncat out\n", "out": make_ansible_export(n)},
        100_000,
        3 * MB,
        TOO_MANY_HOSTS,
    ),
    Limit(
        "script: output of all --host calls",
        lambda n: {"inventory": "#!/bin/sh\ncat out\n", "out": json.dumps({"web": make_host_names(n)})},
        2_200,
        99_000,
        "64 MB in all its --host calls",
    ),
    Limit(
        "hosts: script without _meta",
        lambda n: {"inventory": "#!/bin/sh\ncat out\n", "out": json.dumps({"web": make_host_names(n)})},
        None,
        3 * MB,
        TOO_MANY_HOSTS,
    ),
    Limit(
        "hosts: TOML",
        lambda n: {"inventory/a.toml": "[web.hosts]\na = {}\n" + repeat("web-@ = {}\n", n)},
        100_000,
        3 * MB,
        "8000000 bytes",
    ),
    Limit("groups", lambda n: {"inventory": "a\n" + repeat("[g@]\n", n)}, 199_000, 3 * MB, "200000 groups"),
    Limit(
        "inline variables",
        lambda n: {"inventory": "a\nw[1:9999]" + repeat(" v@=1", n)},
        199,
        10_000,
        "more than 2000000",
    ),
    Limit("range", lambda n: {"inventory": f"a\nw[1:{n}]\n"}, 10_000, 10**12, "10000 hosts"),
    Limit(
        "files in a directory",
        lambda n: {f"inventory/{name}": name for name in make_host_names(n)},
        1000,
        20_000,
        "1000 files",
    ),
    Limit("inventory: bytes", lambda n: {"inventory": pad("a\n", n)}, 256 * MB, 600 * MB, "256000000 bytes"),
    Limit("own format: levels", lambda n: {"inventory/hosts.yaml": f"hosts: {nest(n)}"}, None, MB, "20 levels"),
    Limit(
        "own format: elements",
        lambda n: {"inventory/hosts.yaml": f"hosts: {{a: }}\ngroups: {{g: [{'a, ' * n}]}}"},
        1_999_000,
        30 * MB,
        "2000000 YAML elements",
        seconds=20,
    ),
    Limit(
        "Ansible YAML: levels",
        lambda n: {"inventory/a.yml": f"all: {{hosts: {{a: }}, vars: {{x: {nest(n)}}}}}"},
        196,
        MB,
        "200 levels",
    ),
    Limit(
        "Ansible YAML: aliases",
        lambda n: {"inventory/a.yml": make_aliased_inventory(n)},
        9_900_000,
        1000 * MB,
        "10000000 YAML elements",
    ),
    Limit(
        "Ansible TOML: levels",
        lambda n: {"inventory/a.toml": f"[web.hosts]\na = {{x = {nest(n)}}}"},
        16,
        MB,
        "20 levels",
    ),
    Limit(
        "group_vars",
        lambda n: {"inventory/hosts": "a\n", "inventory/group_vars/all.yml": pad("a: 1\n", n)},
        16 * MB,
        300 * MB,
        "16000000 bytes",
        "inventory list",
    ),
    Limit(
        "script: stdout", lambda n: make_inventory_script(f"yes '' | head -c {n}"), 255 * MB, 10**12, "more than 256 MB"
    ),
    Limit(
        "script: stderr",
        lambda n: make_inventory_script(f"yes | head -c {n} >&2"),
        255 * MB,
        10**12,
        "more than 256 MB",
    ),
    Limit("script: seconds", lambda n: make_inventory_script(f"sleep {n}"), 55, 700, "timed out after 60 s"),
    Limit(
        "script: daemon on stdout",
        lambda n: make_inventory_script(f"setsid sleep {n} &"),
        1,
        700,
        "timed out after 60 s",
    ),
    *(
        limit
        for name, text in CONFIGURATION.items()
        for limit in configuration_limits(name, f"inventory/{name}", text, DOCTOR)
    ),
    *configuration_limits("pack.yaml", "playbooks/pack.yaml", "packs: []\n", LINT),
    Limit("playbook: bytes", lambda n: {PLAYBOOK_FILE: pad(CLOCK, n)}, 256 * KIB, 100 * MB, "262144 bytes", LINT),
    Limit("playbook: levels", lambda n: {PLAYBOOK_FILE: f"name: {nest(n)}"}, None, 100_000, "20 levels", LINT),
    Limit(
        "playbook: elements",
        lambda n: {PLAYBOOK_FILE: f"name: [{'a,' * n}]"},
        None,
        120_000,
        "50000 YAML elements",
        LINT,
    ),
    Limit(
        "case: bytes", lambda n: {PLAYBOOK_FILE: CLOCK, CASE_FILE: pad(CASE, n)}, MB, 100 * MB, "1000000 bytes", TEST
    ),
    Limit(
        "case: levels",
        lambda n: {PLAYBOOK_FILE: CLOCK, CASE_FILE: f"about: {nest(n)}"},
        None,
        400_000,
        "20 levels",
        TEST,
    ),
    Limit(
        "recording: bytes",
        lambda n: {**REPLAY, "a.yaml": pad(RECORDING, n)},
        32 * MB,
        600 * MB,
        "32000000 characters",
        "run a clock",
    ),
    Limit("recording: levels", lambda n: {**REPLAY, "a.yaml": nest(n)}, None, 10 * MB, "20 levels", "run a clock"),
    Limit(
        "recording: elements",
        lambda n: {**REPLAY, "a.yaml": "- 1\n" * n},
        None,
        7 * MB,
        "200000 YAML elements",
        "run a clock",
    ),
]


@pytest.fixture
def directory(tmp_path: Path) -> Iterator[Path]:
    """Removed after the test, because the files are large."""
    yield tmp_path
    shutil.rmtree(tmp_path)


@pytest.mark.parametrize("limit", [limit for limit in LIMITS if limit.below is not None], ids=lambda item: item.name)
def test_input_just_below_a_limit_is_accepted(limit: Limit, directory: Path) -> None:
    for name, text in limit.build(limit.below or 0).items():
        write(directory / name, text)
    result = run_netdiag(directory, *limit.command.split())
    assert limit.message not in result.text
    assert result.status == 0 or (limit.command == DOCTOR and "✔ policy" in result.text), result.text[-2000:]


@pytest.mark.parametrize("limit", LIMITS, ids=lambda item: item.name)
def test_input_far_above_a_limit_is_refused_quickly(limit: Limit, directory: Path) -> None:
    for name, text in limit.build(limit.above).items():
        write(directory / name, text)
    result = run_netdiag(directory, *limit.command.split())
    assert limit.message in result.text
    assert len(result.text) < 5000
    assert result.status in (1, 2, 3) or "skipped" in result.text
    assert result.seconds < limit.seconds


def commit_pack(directory: Path, playbooks: int, other_bytes: int) -> None:
    repository = directory / "repository"
    for number in range(playbooks):
        write(repository / f"p{number}.yaml", f"name: p{number}\n")
    with (repository / "other").open("wb") as filler_file:
        for _ in range(other_bytes >> 20):
            filler_file.write(random.randbytes(1 << 20))
    commands = (
        "git init -q; git -c core.compression=0 add .; git -c user.name=a -c user.email=a@a -c gc.auto=0 commit -qm a"
    )
    result = subprocess.run(
        ["sh", "-ec", f"{commands}; git rev-parse HEAD"], cwd=repository, capture_output=True, text=True, check=True
    )
    write(directory / "playbooks/pack.yaml", f"packs: [{{git: {repository}, commit: '{result.stdout.strip()}'}}]\n")


@pytest.mark.parametrize(
    ("playbooks", "other_bytes", "message"),
    [
        (1000, 0, ""),
        (1, 63 << 20, ""),
        (5000, 0, "1 to 1000"),
        (20_000, 0, "only 262144 are allowed"),
        (1, 300 << 20, "larger than 64 MiB"),
    ],
)
def test_git_pack_size_is_limited(playbooks: int, other_bytes: int, message: str, directory: Path) -> None:
    commit_pack(directory, playbooks, other_bytes)
    result = run_netdiag(directory, "playbooks", "fetch")
    assert message in result.text
    assert len(list(directory.glob("state/**/p[0-9]*.yaml"))) == (0 if message else playbooks), result.text[-2000:]


@pytest.mark.parametrize(("delay", "message"), [(280, ""), (700, "git fetch: timed out after 300 s")])
def test_git_command_time_is_limited(delay: int, message: str, directory: Path) -> None:
    commit_pack(directory, 1, 0)
    write(directory / ".gitconfig", f'[uploadpack]\npackObjectsHook = "sleep {delay};"\n')
    started = time.monotonic()
    result = run_netdiag(directory, "playbooks", "fetch")
    assert min(delay, 300) <= time.monotonic() - started < 600
    assert message in result.text
    assert len(list(directory.glob("state/**/p0.yaml"))) == (0 if message else 1), result.text
