"""The message of a run says first what users suffer, then why and what to do, whatever hosts print."""

import json
from typing import Any

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from bot.adapters.slack.views import answers as talk
from bot.adapters.slack.views import evidence
from bot.adapters.slack.views import report as render
from bot.adapters.slack.views.blocks import Message, actor_mention
from bot.blockkit import find_violations
from bot.core.hosts.host import FailureCause, HostFailure
from bot.core.report.report import (
    HostReport,
    ManualStep,
    Offer,
    ProbeCoverage,
    Proposal,
    Report,
    Risk,
    Severity,
    Status,
    UndecidedFinding,
)
from bot.core.report.request import RunProgress
from tests import phrases
from tests.adapters.slack.fake_slack import dead, finding, host, report, sick
from tests.adapters.slack.rendered import report_message
from tests.fakes.clock import START as NOW
from tests.fakes.hostile_text import NAUGHTY, join_runs, markup_left
from tests.fakes.notifications import notification_faults, said

ALICE = frozenset({"U0ALICE"})
ORIGIN = evidence.EvidenceOrigin("r1", "C0NETOPS", "1.0")


def proposal(**fields: Any) -> Proposal:
    values: dict[str, Any] = {
        "change": "c1",
        "action": "sysctl.set",
        "for_": "accept-queue-overflow",
        "fingerprint": "accept-queue-overflow",
        "with_": {},
        "risk": Risk.LOW,
        "commands": (("true",),),
        "inverse": (),
        "digest": "d",
        "reversible": False,
        "summary": "raise the queue limit",
        "approval": "1 of net-oncall within 30 min",
        "quorum": "1 of net-oncall",
    }
    return Proposal(**(values | fields))


def everything(made: Report) -> list[Message]:
    return [
        report_message(made),
        *render.build_report_thread(made).messages,
        *(message for one in made.hosts[:2] for message in evidence.host_messages(one, made)),
    ]


MANY = report(
    *(sick(f"node-{n}") for n in range(60)), *(host(f"ok-{n}") for n in range(200)), *(dead(f"d{n}") for n in range(90))
)
REPORTS: dict[str, Report] = {
    "healthy": report(host()),
    "sick": report(sick()),
    "dead": report(dead()),
    "nothing asked": report(host(healthy=())),
    "fleet": report(
        sick(),
        host("node-4"),
        dead(),
        host("node-5", Status.WARNING, findings=(finding("slow", severity=Severity.WARNING, harm="clients wait"),)),
    ),
    "hundreds": MANY,
    "no host": Report(run="r", started="2030-01-01T00:00:00Z", seconds=0, hosts=()),
    "many findings": report(
        host(status=Status.CRITICAL, findings=tuple(finding(f"f{n}", fingerprint=f"f{n}") for n in range(90)))
    ),
    "long evidence": report(
        host(status=Status.CRITICAL, findings=(finding(evidence={f"k{n}": "v" * 400 for n in range(300)}),))
    ),
    "refused": report(host(status=Status.CRITICAL, findings=(finding(),), proposals=(proposal(refused="no policy"),))),
    "fix": report(host(status=Status.CRITICAL, findings=(finding(),), proposals=(proposal(),))),
}


@pytest.mark.parametrize("made", REPORTS.values(), ids=REPORTS)
def test_every_message_is_one_that_slack_accepts_and_a_phone_shows(made: Report) -> None:
    for message in everything(made):
        assert find_violations(message.body()) == []
        assert notification_faults(message) == []
        assert markup_left(message.text, message.blocks, ALICE) == []
    assert find_violations(evidence.evidence_view(made, ORIGIN)) == []


def hostile(text: str) -> Report:
    """A report with this text in every field that a host, a playbook or a person can fill."""
    step = ManualStep(say=text, on=text, run=text)
    words = {"summary": text, "cause": text, "title": text, "harm": text, "relief": text, "short": text}
    root = finding(evidence={text: text, "n": [text]}, scope={text: text}, by_hand=(step,), **words)
    folded = finding("b", fingerprint="b", explained_by=root.fingerprint, **words)
    part: dict[str, Any] = {
        "findings": (root, folded),
        "undecided": (UndecidedFinding(id=text, playbook=text, reason=text),),
        "coverage": (ProbeCoverage(probe=text, state="unknown", reason=text),),
        "healthy": (text,),
        "proposals": (proposal(summary=text, refused=text),),
        "not_root": text,
    }
    lost = HostFailure(cause=FailureCause.UNREACHABLE, reason=text, remedy=text)
    return report(
        HostReport(host=text or "h", status=Status.CRITICAL, **part),
        HostReport(host=text or "i", status=Status.UNKNOWN, failure=lost),
        HostReport(host=text or "j", status=Status.OK, healthy=(text,)),
        asker=f"slack:T1:{text}",
        target=text,
        playbooks=(text,),
        run=text,
    )


def test_what_only_the_group_can_decide_is_asked_of_the_group() -> None:
    alone = UndecidedFinding(id="vrrp-split-brain", playbook="vrrp", reason="gw-1 was read alone", ask="gateway")
    message = report_message(report(host("gw-1", Status.UNKNOWN, undecided=(alone,))), "gw-1 vrrp")
    assert message.text.endswith("Diagnose gateway.")
    assert message.blocks[-2]["elements"][-1]["value"] == "gateway"


@pytest.mark.parametrize("text", NAUGHTY, ids=range(len(NAUGHTY)))
def test_nothing_that_a_host_prints_becomes_markup(text: str) -> None:
    made = hostile(text)
    messages = [
        *everything(made),
        render.run_progress_message(text, f"slack:T1:{text}", RunProgress("r", 1, 2, text), name=text),
        render.failure_message(text, text, text),
        talk.short_answer(text, text),
        talk.list_playbooks({text: text}),
        talk.status_message([(text, text)]),
        talk.history_message(text, [talk.PastRun(text, text, text, text, (text,))], [], NOW),
    ]
    for message in messages:
        assert find_violations(message.body()) == [], said(message)[:300]
        assert markup_left(message.text, message.blocks) == []
    view = evidence.evidence_view(made, ORIGIN)
    assert find_violations(view) == []
    assert markup_left("", view["blocks"]) == []


@settings(max_examples=60)
@example("U0")
@given(st.text(max_size=300))
def test_no_text_whatever_breaks_a_report(text: str) -> None:
    asker = actor_mention(f"slack:T1:{text}").get(
        "user_id"
    )  # the text is also used as the requester, who may be mentioned
    for message in everything(hostile(text)):
        assert find_violations(message.body()) == []
        assert markup_left(message.text, message.blocks, frozenset({asker})) == []


def test_it_says_the_harm_then_the_cause_then_the_fix_and_who_decides() -> None:
    message = report_message(REPORTS["fix"])
    told = said(message)
    order = [
        "node-3: nginx is dropping about 40",
        "Critical. ",
        "The accept queue",
        "Fix: ",
        "raise the",
        "1 of net-oncall",
    ]
    assert [told.index(part) for part in order] == sorted(told.index(part) for part in order)
    assert message.text == f"node-3: nginx is dropping about 40 connections/s. {phrases.FIX_AWAITS_APPROVAL}."
    assert "ListenOverflows" not in told
    assert "ps -L -p 7" not in told, "what can be fixed is not told twice"


def test_a_fix_in_several_steps_is_told_as_one() -> None:
    steps = proposal(title="raise the queue limit of shop", following=("reload shop",))
    told = said(report_message(report(host(status=Status.CRITICAL, findings=(finding(),), proposals=(steps,)))))
    assert "Fix in 2 steps: raise the queue limit of shop, then reload shop. Step 1 needs approval" in told


def test_what_nobody_can_propose_is_told_in_full_with_its_commands() -> None:
    steps = tuple(ManualStep(say=f"Step {n}", run=f"command-{n} " + "x" * 300) for n in range(6))
    message = report_message(report(host(status=Status.CRITICAL, findings=(finding(by_hand=steps),))))
    assert all(f"command-{n} {'x' * 300}" in said(message) for n in range(6))
    assert message.text.endswith(f"{phrases.FIX_MANUALLY}.")
    assert "no policy" in said(report_message(REPORTS["refused"])), "why there is no fix"


def test_what_is_unknown_is_told_with_its_reason_and_remedy_and_never_as_healthy() -> None:
    doubtful = report(
        host(status=Status.UNKNOWN, undecided=(UndecidedFinding(id="x", playbook="p", reason="no sudo"),))
    )
    for made, reason in ((doubtful, "No sudo."), (report(dead()), "No route to host. Is it up?")):
        message = report_message(made)
        assert reason in said(message)
        assert "healthy" not in said(message) + message.text
    assert "No permission to read /proc/1/net." in said(report_message(report(sick())))


def test_a_healthy_host_says_how_much_was_checked_and_has_no_button() -> None:
    message = report_message(report(host()))
    assert message.text == "node-3 is healthy. No problems now; there is no earlier check. All 2 checks ran."
    off = report(host()).model_copy(update={"tuned": {"vrrp-moved": "off", "conntrack-full": "info"}})
    idle = host(healthy=(), idle={"ports": "it needs expect.ports in the inventory"})
    assert report_message(report(idle)).text == "No checks apply: it needs expect.ports in the inventory."
    told = "node-3 is healthy. No problems now; there is no earlier check. 2 checks ran (1 more disabled)."
    assert report_message(off).text == told
    assert [block["type"] for block in message.blocks] == ["rich_text", "rich_text"]


def test_a_cause_that_alone_hurts_nobody_is_as_bad_as_its_symptom() -> None:
    root = finding("root", severity=Severity.INFO, harm="nobody suffers")
    symptom = finding("symptom", explained_by="root", harm="clients are refused")
    told = report_message(report(host(status=Status.CRITICAL, findings=(root, symptom))))
    assert told.text.startswith("node-3: clients are refused.")


def test_several_hosts_are_told_worst_first_and_the_same_cause_once() -> None:
    message = report_message(REPORTS["fleet"])
    told = said(message)
    assert message.text.startswith("node-3: nginx is dropping about 40 connections/s.")
    assert told.index("Critical. ") < told.index("node-5: clients wait.") < told.index("The other host is healthy.")
    crowd = said(report_message(report(*(sick(f"node-{n}") for n in range(14)), dead(), host("well"))))
    assert crowd.count("nginx is dropping") == 1
    assert "14 hosts: nginx is dropping" in crowd
    assert "On node-0, node-1, node-2" in crowd


def test_hosts_that_suffer_otherwise_from_the_same_cause_are_not_told_its_numbers() -> None:
    other = host("node-4", Status.CRITICAL, findings=(finding(harm="nginx is dropping about 7 connections a second"),))
    told = said(report_message(report(sick(), other)))
    assert "node-3: nginx is dropping about 40" in told
    assert "Also affects node-4." in told


def test_the_thread_has_the_steps_by_hand_that_the_message_has_no_room_for_and_nothing_else() -> None:
    second = finding("other", fingerprint="o", harm="clients wait", by_hand=(ManualStep(say="Wait", run="sleep 1"),))
    made = report(sick(), host("node-4", Status.CRITICAL, findings=(second,)))
    assert [message.text for message in render.build_report_thread(made).messages] == [
        f"node-3: nginx is dropping about 40 connections/s. {phrases.FIX_MANUALLY}.",
        f"node-4: clients wait. {phrases.FIX_MANUALLY}.",
    ]
    assert "Manual steps: see the thread" in said(report_message(made))
    assert render.build_report_thread(report(sick())).messages == (), "a single cause has them in its message"
    assert render.build_report_thread(REPORTS["fix"]).messages == ()
    assert len(render.build_report_thread(MANY).messages) <= render.MAX_STEPS


def test_a_long_name_of_a_host_is_shortened_before_the_harm_is() -> None:
    name = "ip-10-0-12-34.eu-central-1.compute.internal"
    message = report_message(report(sick(name)))
    assert message.text.startswith("ip-10-0-12-34: nginx is dropping about 40 connections/s.")


def test_the_first_reply_says_how_long_it_takes_where_that_is_known_and_calls_nobody() -> None:
    asked = ("/netdiag node-3", "slack:T0LOCAL:U0ALICE")
    first = render.run_progress_message(*asked, RunProgress("r", 0, 1, "reading"), name="alice", seconds=4.6)
    told = "Checking node-3 for alice… This takes about 5 seconds. Cancel"
    assert said(first) == told
    later = render.run_progress_message(*asked, RunProgress("r", 3, 12, "reading"))
    assert said(later) == "Checking node-3… 3 of 12 hosts have answered. Cancel"
    for message in (first, later, render.failure_message(*asked, "x" * 900)):
        assert notification_faults(message) == []


# --- the evidence -----------------------------------------------------------------------------------------------------


def test_the_evidence_has_units_the_cause_and_what_it_explains() -> None:
    told = json.dumps(evidence.evidence_view(report(sick()), ORIGIN, "https://example.com/findings/"))
    order = [
        "Dropped: ",
        "41.0 connections a second",
        "Why: ",
        "accepts more slowly",
        "explains 1 more",
        "Manual steps",
    ]
    assert [told.index(part) for part in order] == sorted(told.index(part) for part in order)
    assert '"url": "https://example.com/findings/accept-queue-overflow.md"' in told
    assert "timed out after 5 s" in told
    assert "tcp-memory, listen-drops" in told
    assert '"type": "link"' not in json.dumps(evidence.evidence_view(report(sick()), ORIGIN))


def test_findings_that_explain_each_other_in_a_circle_are_all_told() -> None:
    circle = (
        finding("a", fingerprint="a", explained_by="b", harm="A"),
        finding("b", fingerprint="b", explained_by="a", harm="B"),
    )
    told = json.dumps(evidence.evidence_view(report(host(status=Status.CRITICAL, findings=circle)), ORIGIN))
    assert "A." in told
    assert "B." in told


def test_what_the_view_cuts_is_whole_in_the_file() -> None:
    long = {f"k{n}": "v" * 400 + str(n) for n in range(300)}
    made = report(host(status=Status.CRITICAL, findings=(finding(evidence=long),)))
    assert "The full report has the rest" in json.dumps(evidence.evidence_view(made, ORIGIN))
    whole, many = evidence.full_report_text(made), evidence.full_report_text(MANY)
    assert all(f"k{n}: {'v' * 400}{n}" in whole for n in range(300))
    assert all(f"node-{n}:" in many for n in range(60))


def test_the_same_fault_in_many_places_is_told_in_full_for_the_first_and_in_a_line_for_the_others() -> None:
    places = tuple(finding(fingerprint=f"f{n}", summary=f"queue of pod-{n:02} full") for n in range(30))
    told = json.dumps(join_runs(evidence.evidence_view(report(host(status=Status.CRITICAL, findings=places)), ORIGIN)))
    assert told.count("See what it waits for") == evidence.MAX_PLACES
    assert told.count("The process accepts more slowly") == 1
    assert "Also in 27 more places" in told
    assert "queue of pod-10 full" in told
    assert "queue of pod-11 full" not in told


def test_offers_are_not_part_of_what_is_shown() -> None:
    made = report(host(status=Status.CRITICAL, findings=(finding(offers=(Offer(action="secret.action", params={}),)),)))
    assert "secret.action" not in "".join(map(said, everything(made)))


def test_what_two_causes_do_alike_to_the_same_users_is_told_once() -> None:
    leaks = [finding(name, harm="legacy-api runs out of files") for name in ("close-wait-leak", "tcp-socket-leak")]
    message = report_message(report(sick(), host("node-4", Status.CRITICAL, findings=leaks)))
    assert said(message).count("legacy-api runs out of files") == 1
    assert message.text.endswith("1 more finding.")


def test_a_path_trace_lists_the_hops_found_so_far() -> None:
    hops = ("web-1: sends it to 10.0.0.1 on eth0", "gw/<!channel>: owns 10.0.0.1")
    message = render.run_progress_message("/netdiag path web-1 db-1:5432", "", RunProgress("r", 1, 3, "", hops))
    assert all(hop in said(message) for hop in hops)
    assert "1 of 3" not in said(message)
