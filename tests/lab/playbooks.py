"""The shipped playbooks, for lab tests that diagnose hosts without starting the application."""

from collections.abc import Mapping
from functools import cache
from pathlib import Path

from bot import actions, probes
from bot.adapters.files.playbooks.load import load_playbooks
from bot.core.playbook.playbook import Playbook

PLAYBOOKS = Path(__file__).resolve().parents[2] / "playbooks"
CATALOG = probes.catalog()


@cache
def load_shipped() -> Mapping[str, Playbook]:
    """Return the playbooks by name. Call this in tests, not at import time: every worker imports every test file."""
    return load_playbooks(PLAYBOOKS, CATALOG, actions.catalog())
