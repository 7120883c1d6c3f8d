"""The log never presents an assistant's action as that of its owner."""

from bot.core.audit import AuditEvent, collect_names, format_sentence


def test_an_assistant_and_its_owner_are_named_differently() -> None:
    change = {"requester": "alice", "host": "node-1", "plan": {"title": "restart nginx"}}
    by_assistant, by_person = (
        AuditEvent("ChangeProposed", actor, "2030-05-13T09:00:00Z", "c1", {"change": change})
        for actor in ("assistant:alice/portal", "terminal:alice")
    )
    names = collect_names([by_assistant, by_person])
    assert "by portal, an assistant of alice" in format_sentence(by_assistant, names, lambda _key: "alice")
    assert "portal" not in format_sentence(by_person, names, lambda _key: "alice")
