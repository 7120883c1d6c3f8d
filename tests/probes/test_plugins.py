"""A plugin adds a probe and an action through entry points. Its errors are reported, and affect no other plugin."""

from pathlib import Path

import pytest

from bot import actions, probes
from tests import phrases

MODULE = '''"""Disks."""

from bot.core.change.action import Action, Params, Refused
from bot.core.visit.probe import Facts, Probe


class DiskFacts(Facts):
    """Disks."""

    errors: int
    """Errors since the start."""


class MuteFacts(Facts):
    errors: int


def make(name, facts=DiskFacts, script="cat /proc/diskstats", after=()):
    return Probe(name, "?", script, lambda _readings, _seen: facts(errors=1), facts, after=after)


disk_errors = make("disk_errors")
disk_writes = make("disk_writes", script="touch /tmp/x")
disk_mute = make("disk_mute", MuteFacts)
disk_lost = make("disk_lost", after=("disk_errors",))
check = Action("disk.check", "Check a disk", Params, ("disk_errors",), lambda params, snapshot: Refused("x"))
blind = Action("disk.blind", "Check a disk", Params, ("disks",), lambda params, snapshot: Refused("x"))
'''
ENTRY_POINTS = """[netdiag.probes]
disk_errors = acme_netdiag:disk_errors
disk_writes = acme_netdiag:disk_writes
disk_mute = acme_netdiag:disk_mute
disk_lost = acme_netdiag:disk_lost
disk_other = acme_netdiag:disk_errors
disk_gone = acme_gone:PROBE
[netdiag.actions]
disk.check = acme_netdiag:check
disk.blind = acme_netdiag:blind
"""
ERROR_BY_PLUGIN = {
    "probes disk_writes": f"it {phrases.PROBE_WRITES}: touch",
    "probes disk_mute": "MuteFacts.errors has no docstring",
    "probes disk_lost": 'it needs "disk_errors", which is no probe of netdiag',
    "probes disk_other": 'it is named "disk_errors": both names must be the same',
    "probes disk_gone": "ModuleNotFoundError: No module named 'acme_gone'",
    "actions disk.blind": 'it reads "disks", which is no probe',
}


def test_valid_plugins_are_loaded_and_broken_ones_are_listed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    builtin_catalogs = dict(probes.catalog()), dict(actions.catalog())
    (tmp_path / "acme_netdiag.py").write_text(MODULE)
    dist_info = tmp_path / "acme_netdiag-1.2.dist-info"
    dist_info.mkdir()
    (dist_info / "METADATA").write_text("Metadata-Version: 2.1\nName: acme-netdiag\nVersion: 1.2\n")
    (dist_info / "entry_points.txt").write_text(ENTRY_POINTS)
    monkeypatch.syspath_prepend(tmp_path)
    assert set(probes.catalog()) - set(builtin_catalogs[0]) == {"disk_errors"}
    assert set(actions.catalog()) - set(builtin_catalogs[1]) == {"disk.check"}
    assert probes.catalog()["disk_errors"].package == "acme-netdiag 1.2"
    problems = [*probes.list_broken_packages(), *actions.list_broken_packages()]
    assert sorted(problems) == sorted(
        f"acme-netdiag 1.2: netdiag.{part}: {reason}" for part, reason in ERROR_BY_PLUGIN.items()
    )
