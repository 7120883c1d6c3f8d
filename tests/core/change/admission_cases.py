"""Plans and offers for tests of a change's admission."""

from datetime import timedelta
from typing import Any

from bot.core.change import approval
from bot.core.change.approval import Admission, ChangeRecord, Transitioned
from bot.core.change.change import HostCheck
from tests.fakes.approval import BOB, build_change, make_conditions, make_plan
from tests.fakes.clock import START

DRIFTED_PLAN = make_plan().model_copy(
    update={"precondition": (HostCheck(about="somaxconn", argv=("sysctl", "-n", "net.core.somaxconn"), expect="512"),)}
)

OTHER_VALUE = {"with": {"key": "net.core.somaxconn", "value": "16384"}}


def admit(*open_records: ChangeRecord, minutes: int = 5, offered: Any = (), **fields: Any) -> Admission:
    """Bob proposes a fix some minutes after the others."""
    now = START + timedelta(minutes=minutes)
    change = build_change(id="c0ffee02", now=now, requester="bob", **fields)
    decision = approval.create_proposal(change, make_conditions(now), requester=f"slack:{BOB}", run="r2")
    assert isinstance(decision, Transitioned), decision
    return approval.admit_proposal(decision, open_records, now, offered=offered)
