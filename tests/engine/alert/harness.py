"""An alert worker with fake routes and diagnoses."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from bot.core.alert.route import AlertRoute, AlertRouting, LabelMatch
from bot.core.errors import ConfigError
from bot.core.hosts.host import Host, Inventory
from bot.core.report.report import HostReport, Report, Status
from bot.core.report.request import RunProgress, RunRequest
from bot.engine.alert.worker import AlertWorker
from tests.fakes.chat import FakeChat
from tests.fakes.clock import FakeClock
from tests.fakes.store import MemoryStore

INVENTORY = Inventory(hosts={name: Host(name=name, address=name) for name in ("node-3", "node-4")})
ROUTE = AlertRoute("net", (LabelMatch("alertname", "Down"),), channel="C0NET", playbooks=("conntrack",), owner="alice")
WEB_ROUTE = AlertRoute("web", (LabelMatch("alertname", "Web"),), channel="C0WEB")


@dataclass
class FakeDiagnoser:
    """A fake `Operations.diagnose`: counts its calls and returns what the test sets."""

    asked: list[RunRequest] = field(default_factory=list)
    fault: Exception | None = None
    status: dict[str, Status] = field(default_factory=dict)
    """The state of a host that has a problem."""

    async def diagnose(self, request: RunRequest, on_progress: Callable[[RunProgress], None]) -> Report:
        self.asked.append(request)
        on_progress(RunProgress(request.run, 0, 1, "reading"))
        if self.fault is not None:
            raise self.fault
        hosts = tuple(
            HostReport(host=name, status=self.status.get(name, Status.OK)) for name in request.target.split(",")
        )
        return Report(run=request.run, started="2030-05-13T09:00:00Z", seconds=1, hosts=hosts)


@dataclass
class FakeAlertRoutes:
    table: AlertRouting
    broken: str = ""

    def routing(self) -> AlertRouting:
        if self.broken:
            raise ConfigError(self.broken)
        return self.table


class AlertHarness:
    """Everything that outlives a process: the store, the chat, the hosts."""

    def __init__(self) -> None:
        self.clock = FakeClock()
        self.store = MemoryStore(self.clock)
        self.chat = FakeChat()
        self.diagnoser = FakeDiagnoser()
        self.routes = FakeAlertRoutes(AlertRouting((ROUTE, WEB_ROUTE)))

    def bot(self, **ports: Any) -> AlertWorker:
        default_ports: dict[str, Any] = {
            "operations": self.diagnoser, "store": self.store, "notifier": self.chat, "clock": self.clock,
            "inventory": INVENTORY, "routes": self.routes, "poll_interval": 0.01,
        }  # fmt: skip
        return AlertWorker(**(default_ports | ports))

    @property
    def messages(self) -> dict[str, tuple[str, tuple[str, ...]]]:
        return {key: message for key, message in self.chat.messages.items() if not key.startswith("alerts-held")}
