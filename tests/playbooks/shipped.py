"""The shipped playbooks, their cases and their pages: read once, when a test first needs them."""

from collections.abc import Callable, Mapping
from functools import cache, wraps
from pathlib import Path
from typing import Any

from bot.actions import catalog as action_catalog
from bot.adapters.files.playbooks import cases, finding_pages
from bot.adapters.files.playbooks.cases import list_case_files, read_case
from bot.adapters.files.playbooks.finding_pages import build_finding_pages
from bot.adapters.files.playbooks.load import load_playbooks, read_specs
from bot.core.playbook.case import PlaybookCase
from bot.core.playbook.playbook import Playbook
from bot.probes import catalog as probe_catalog

FOLDER = Path(__file__).parents[2] / "playbooks"
PROBES, ACTIONS = probe_catalog(), action_catalog()


def keep_first(function: Callable[..., Any]) -> Callable[..., Any]:
    """The function, which remembers what came of each case as it is written: several tests ask the same."""
    known: dict[Path, tuple[Any, Any]] = {}

    @wraps(function)
    def call(*given: Any) -> Any:
        file = next(one for one in given if isinstance(one, Path))
        if file in known and known[file][0] == given:
            return known[file][1]
        found = function(*given)
        known.setdefault(file, (given, found))
        return found

    return call


cases.replay_visit = finding_pages.replay_visit = keep_first(cases.replay_visit)
cases.diagnose_case_snapshot = finding_pages.diagnose_case_snapshot = keep_first(cases.diagnose_case_snapshot)
SPECS = {spec.name: spec for spec in read_specs(FOLDER)}
"""The playbooks as they are written, by name."""


@cache
def load_shipped() -> Mapping[str, Playbook]:
    """The playbooks, ready to diagnose."""
    return load_playbooks(FOLDER, PROBES, ACTIONS)


@cache
def read_cases(playbook: str) -> Mapping[Path, PlaybookCase]:
    """The cases of a playbook, by file."""
    return {file: read_case(file) for file in list_case_files(FOLDER / "cases" / playbook)}


@cache
def build_pages() -> Mapping[str, str]:
    """The pages of docs/findings, rendered again. This diagnoses all cases, which compiles all expressions."""
    return build_finding_pages(FOLDER, PROBES, ACTIONS)
