"""Tests that records from 0.1.0 and 0.2.0 get the fields that those releases stored only as text."""

from dataclasses import replace
from pathlib import Path

from bot.adapters.store import Store
from bot.core.audit import AuditEvent
from bot.core.change.approval import ChangeState
from bot.core.report.report import Severity
from bot.core.sweep.digest import Suppressed
from tests.adapters.store.history_samples import LEASE_SECONDS, make_digest, make_sweep_run, make_visit_results
from tests.fakes.approval import make_pending_record
from tests.fakes.clock import FakeClock


async def test_old_records_get_their_fields_when_they_are_loaded(tmp_path: Path) -> None:
    denial_fields = {"state": ChangeState.DENIED, "denied_by": "bob", "reason": "denied by bob: not today"}
    record = make_pending_record().model_copy(update=denial_fields)
    reasons = ("rate cap: 4 messages", "silenced by slack:T1:U1: known", "quiet hours: night")
    legacy_digest = make_digest(held=[Suppressed(why=reason, count=1, worst=Severity.WARNING) for reason in reasons])
    store = await Store.open(tmp_path, FakeClock())
    try:
        await store.create(record, [AuditEvent("ChangeDenied", "slack:U1", record.change.created, record.change.id)])
        loaded_record = await store.get(record.change.id)
        run = await store.history.claim(make_sweep_run(), lease=LEASE_SECONDS)
        assert run is not None
        assert await store.history.save_evaluation(replace(run, digest=legacy_digest), make_visit_results())
        (stored_run,) = await store.history.list_runs()
    finally:
        await store.close()
    assert loaded_record is not None
    assert (loaded_record.denial, loaded_record.change.digest) == ("not today", record.digest)
    assert stored_run.digest is not None
    assert [(suppressed.rate_capped, suppressed.brief) for suppressed in stored_run.digest.held] == [
        (True, ""),
        (False, "silenced: known"),
        (False, ""),
    ]
