"""Does a program that was written against an earlier release still find every module, name and parameter?"""

import inspect
import re
import subprocess
import sys
from collections.abc import Iterator, Mapping
from dataclasses import is_dataclass
from importlib import import_module
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from pydantic import BaseModel

from tests.compat.released import RELEASES, VARIABLE, get_new_names, load_released_names

OWN = {"self", "cls"}
CHANGED_CONSTRUCTORS = {
    ("released-0.1.0", f"bot.{name}")
    for name in (
        "adapters.files.inventory_draft.Draft",
        "adapters.files.strict_yaml.Document",
        "adapters.slack.follow.Follower",
        "app.opening.App",
        "core.judge.Row",
        "core.playbook.Check",
        "engine.bench.Bench",
        "engine.effect.Sight",
        "probes._ipvs_look.Look",
        "probes._keepalived_look.Look",
        "workspace.desk.Desk",
    )
}
"""Release 0.2.0 already added required fields to these, or reordered them. They are held to 0.2.0's constructor."""


def resolve_name(module: Any, name: str) -> tuple[bool, Any]:
    """A name or `Class.member`. Fields without a default are not attributes of their class, only annotated there."""
    holder: Any = module
    for part in name.split("."):
        fields = {field for base in getattr(holder, "__mro__", ()) for field in inspect.get_annotations(base)}
        if not hasattr(holder, part):
            return get_new_names(holder).get(part, part) in fields, None
        holder = getattr(holder, part)
    return True, holder


def broken_calls(function: Any, released_parameters: list[str]) -> Iterator[str]:
    """Why a call that was valid in that release would fail today."""
    today = {name: item for name, item in inspect.signature(function).parameters.items() if name not in OWN}
    then = {word.strip("*="): word for word in released_parameters if word not in OWN}
    then = {get_new_names(function).get(name, name): word for name, word in then.items()}
    by_place = [name for name, word in then.items() if word[0] != "*"]
    if by_place != [name for name, item in today.items() if item.kind is not item.KEYWORD_ONLY][: len(by_place)]:
        yield f"takes {', '.join(today)} by place, and took {', '.join(by_place)}"
    for name, word in then.items():
        if name not in today:
            yield f"{name} is gone"
        elif word.endswith("=") and today[name].default is inspect.Parameter.empty:
            yield f"{name} has no default any more"
    for name, one in today.items():
        if name not in then and one.default is inspect.Parameter.empty and one.kind not in VARIABLE:
            yield f"{name} is new and has no default"


def broken_constructor(model: type, name: str, released_names: Mapping[str, object]) -> Iterator[str]:
    """Why a call that constructed this dataclass, named tuple or pydantic model in that release would fail today."""
    if issubclass(model, BaseModel):
        required = [field for field, info in model.model_fields.items() if info.is_required()]
        positional = []
    elif is_dataclass(model) or hasattr(model, "_fields"):
        parameters = [
            parameter for parameter in inspect.signature(model).parameters.values() if parameter.name[0] != "_"
        ]
        required = [
            parameter.name
            for parameter in parameters
            if parameter.default is parameter.empty and parameter.kind not in VARIABLE
        ]
        positional = [parameter.name for parameter in parameters if parameter.kind is parameter.POSITIONAL_OR_KEYWORD]
    else:
        return
    # The list has inherited fields under the base class, which is checked separately.
    inherited = {field for base in model.__mro__[1:] for field in inspect.get_annotations(base)}
    then = [member.removeprefix(f"{name}.") for member in released_names if member.startswith(f"{name}.")]
    then = [get_new_names(model).get(member, member) for member in then]
    if not then:  # only re-exported here
        return
    yield from (f"{field} is new and has no default" for field in required if field not in {*then, *inherited})
    today = [field for field in positional if field not in inherited]
    order = [field for field in then if field in today]
    if today[: len(order)] != order:
        yield f"takes {', '.join(today)} by position, and took {', '.join(order)}"


def test_every_release_in_the_changelog_has_its_list() -> None:
    changelog = (Path(__file__).parents[2] / "CHANGELOG.md").read_text("utf-8")
    versions = re.findall(r"^## ([\d.]+)(?: \([\d-]+\))?$", changelog, re.MULTILINE)
    versions.append("0.3.0.dev0")  # a801793f, the first build with `bot.api`
    assert {file.stem for file in RELEASES} == {f"released-{version}" for version in versions}


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
@pytest.mark.parametrize("file", RELEASES, ids=lambda file: file.stem)
def test_every_released_name_exists_with_a_compatible_signature(file: Path) -> None:
    faults = []
    for place, names in load_released_names(file).items():
        module = import_module(place)
        for name, parameters in names.items():
            there, thing = resolve_name(module, name)
            if not there:
                faults.append(f"{place}.{name} is gone")
            elif parameters is not None and isinstance(thing, ModuleType):
                faults.append(f"{place}.{name} is a module and was a function")
            elif thing is BaseModel.model_post_init:
                continue  # its parameter is positional-only, so the name does not matter
            elif parameters is not None and callable(thing):
                faults += [f"{place}.{name}: {fault}" for fault in broken_calls(thing, parameters)]
            elif isinstance(thing, type) and (file.stem, f"{place}.{name}") not in CHANGED_CONSTRUCTORS:
                faults += [f"{place}.{name}: {fault}" for fault in broken_constructor(thing, name, names)]
    assert not faults, "\n".join(faults)


def run_python(program: str) -> subprocess.CompletedProcess[str]:
    words = [sys.executable, "-W", "always::DeprecationWarning", "-c", program]
    return subprocess.run(words, capture_output=True, text=True, check=False, cwd=Path(__file__).parents[2])


def test_deprecated_import_warns_with_the_new_location() -> None:
    ran = run_python("from bot.core.outline import roots\nfrom bot.core.sweep import Sweep\nprint(Sweep.__module__)")
    assert ran.stdout == "bot.core.sweep.sweep\n"
    assert "<string>:1: DeprecationWarning: bot.core.outline.roots is bot.core.report.order." in ran.stderr
    assert "<string>:2: DeprecationWarning: bot.core.sweep.Sweep is bot.core.sweep.sweep.Sweep now" in ran.stderr


def test_importing_a_compat_package_loads_no_submodules() -> None:
    ran = run_python(
        "import sys, bot.core.sweep\nprint([name for name in sys.modules if name.startswith('bot.core.sweep.')])"
    )
    assert ran.stdout == "[]\n", ran.stderr


def test_nonexistent_module_still_raises() -> None:
    with pytest.raises(ModuleNotFoundError, match=r"bot\.core\.never"):
        import_module("bot.core.never")


def test_a_moved_package_still_runs_as_a_program() -> None:
    ran = subprocess.run([sys.executable, "-m", "bot.demo", "--help"], capture_output=True, text=True, check=False)
    assert ran.returncode == 0, ran.stderr
    assert ran.stdout.startswith("usage: python -m netdiag_demo")


def test_a_star_import_of_a_moved_module_gives_its_names() -> None:
    ran = run_python("from bot.demo.plan import *\nprint(plan.__name__, FleetLayout.__module__)")
    assert ran.stdout == "plan_fleet netdiag_demo.fleet.plan\n", ran.stderr


def test_a_leftover_directory_does_not_hide_a_moved_package(tmp_path: Path) -> None:
    (tmp_path / "demo/__pycache__").mkdir(parents=True)
    ran = run_python(
        f"import bot\nbot.__path__.append({str(tmp_path)!r})\n"
        "from bot.demo import FleetError\nprint(FleetError.__module__)"
    )
    assert ran.stdout == "netdiag_demo.fleet.machine\n", ran.stderr


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_the_old_constants_of_the_demo_point_at_its_files() -> None:
    assert (import_module("bot.demo.replay").RECORDINGS / "node-3.yaml").is_file()
    assert (import_module("bot.demo.fleet.disk").HERE / "host/boot.sh").is_file()
    assert (import_module("bot.demo.slack.page").STATIC / "index.html").is_file()
    assert any(path.is_file() for path in import_module("bot.workspace.manifest").PLACES)
