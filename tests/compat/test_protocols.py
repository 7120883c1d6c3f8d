"""A program's own implementation of a released protocol keeps working when the protocol grows."""

import inspect
from dataclasses import dataclass
from importlib import import_module
from pathlib import Path

import pytest

from bot.compat.protocols import ADDED_METHODS, ADDED_PARAMETERS, complete_implementation
from bot.core.hosts.host import HostFailure
from bot.engine.ports.store import FleetHistory
from tests.compat.released import VARIABLE, get_new_names, load_released_names


class PlainHistory:
    async def settings(self, hosts):
        return hosts


@dataclass(frozen=True)
class FrozenHistory:
    settings = PlainHistory.settings


@dataclass(slots=True)
class SlotsHistory:
    settings = PlainHistory.settings


class DerivedHistory(FleetHistory):
    settings = PlainHistory.settings


@pytest.mark.parametrize("history_class", [PlainHistory, FrozenHistory, SlotsHistory, DerivedHistory])
async def test_old_history_gets_the_added_methods_and_ignores_the_added_argument(history_class):
    history = history_class()
    complete_implementation(history, "bot.engine.ports.store:FleetHistory")
    assert await history.totals(["web-1"]) == {}
    assert await history.events(["web-1"], since=None) == {}
    assert await history.settings(["web-1"], include_parts=True) == ["web-1"]


async def test_old_notifier_ignores_the_added_positional_argument():
    class OldNotifier:
        async def post_message(self, channel, key, title, lines):
            return [channel, key, title, *lines]

    notifier = OldNotifier()
    complete_implementation(notifier, "bot.engine.ports.chat:Notifier")
    assert await notifier.post_message("C1", "key", "Title", [], "Resolved") == ["C1", "key", "Title"]


async def test_old_observer_reports_a_failure_for_a_probe_variant():
    observer = type("OldObserver", (), {})()
    complete_implementation(observer, "bot.engine.change.context:ObserverPort")
    assert isinstance(await observer.run_probe(None, None), HostFailure)


def list_released_protocols():
    """Each protocol of 0.2.0, with the parameters that its methods had, by their current names."""
    for module, names in load_released_names(Path(__file__).with_name("released-0.2.0.txt")).items():
        for name in names:
            protocol = getattr(import_module(module), name, None)
            members = {key.partition(".")[2]: value for key, value in names.items() if key.startswith(f"{name}.")}
            if members and getattr(protocol, "_is_protocol", False):
                new_names = get_new_names(protocol)
                yield protocol, {new_names.get(member, member): value for member, value in members.items()}


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_tables_list_everything_that_was_added_to_a_released_protocol():
    added_methods = {}
    added_parameters = {}
    for protocol, released in list_released_protocols():
        location = f"{protocol.__module__}:{protocol.__name__}"
        for name, method in vars(protocol).items():
            if name.startswith("_") or not inspect.isfunction(method):
                continue
            if name not in released:
                added_methods.setdefault(location, set()).add(name)
                continue
            parameters = inspect.signature(method).parameters.values()
            names = [parameter.name for parameter in parameters if parameter.kind not in VARIABLE]
            if added := names[len(released[name]) :]:
                added_parameters.setdefault(location, {})[name] = " ".join(added)
    assert added_methods == {location: set(methods) for location, methods in ADDED_METHODS.items()}
    assert added_parameters == ADDED_PARAMETERS
