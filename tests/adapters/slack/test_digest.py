"""The digest's order, its limits, and the escaping of text from hosts."""

from datetime import timedelta
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.adapters.slack.views import digest as words
from bot.adapters.slack.views import sweeps as plans
from bot.adapters.slack.views.blocks import Message
from bot.adapters.slack.views.forms import silence as hush
from bot.adapters.slack.views.next_step import Since
from bot.adapters.slack.views.verdict import verdict_message
from bot.blockkit import find_violations
from bot.core.faults.expected import close_expected_fault
from bot.core.faults.silence import Silence
from bot.core.report.report import ManualStep, Severity, Status
from bot.core.report.verdict import build_verdict
from bot.core.sweep.digest import Digest, NewsKind, Suppressed, Symptom, UnknownHosts
from bot.core.sweep.run import RunPhase, SweepRun
from bot.core.sweep.sweep import Pause
from bot.engine.ports.desks import SweepList, SweepStatus
from tests import phrases
from tests.adapters.slack.fake_slack import NOW, SWEEP, digest, finding, host, item, place, report, sick, still
from tests.adapters.slack.rendered import digest_messages
from tests.core.sweep.channel import default_fleet, host_report
from tests.fakes.hostile_text import NAUGHTY, join_runs, markup_left
from tests.fakes.notifications import notification_faults

NEW = ("node-3", "node-4")
KEY = "sweep:nightly:2030-05-13T09:00:00Z"


def said(message: Message) -> str:
    """Every text of a message, in order."""

    def texts(value: Any) -> str:
        if isinstance(value, dict):
            own = value.get("text") if isinstance(value.get("text"), str) else ""
            rest = [texts(part) for key, part in value.items() if key != "text" or not isinstance(part, str)]
            return " ".join([own or "", *rest])
        return " ".join(texts(part) for part in value) if isinstance(value, list | tuple) else ""

    return " ".join(texts(join_runs(message.blocks)).split())


def parent(one: Digest) -> str:
    return said(digest_messages(SWEEP, one, KEY)[0])


FULL = digest(
    hosts={Status.CRITICAL: 3, Status.WARNING: 2, Status.UNKNOWN: 2, Status.OK: 193},
    items=(
        item(NewsKind.RESOLVED, "node-8", id="dns-slow", title="Resolver is slow", severity=Severity.WARNING),
        item(NewsKind.FORECAST, "node-4", id="limit-forecast", title="Approaching a limit"),
        item(NewsKind.FLAPPING, "node-7", id="vrrp-flapping", title="VRRP flaps"),
        item(NewsKind.NEW, *(f"node-{n}" for n in range(20, 34)), explains=("syn-retransmits",)),
        item(NewsKind.WORSE, "node-5", id="conntrack-full", title="Conntrack table is nearly full"),
    ),
    open=(still(),),
    blind=(
        UnknownHosts(reason="no route to host", hosts=("node-9",), whole=True, news=True),
        UnknownHosts(reason="sudo: a password is required", hosts=("node-10",), whole=False),
    ),
    sighted=("node-11",),
    held=(Suppressed(why="silenced by alice until 12:00: the move", count=3, worst=Severity.CRITICAL),),
    missed=("2 runs missed (02:00, 03:00 UTC): the bot was down",),
)


def test_what_is_new_and_hurts_comes_first_and_what_is_over_or_known_last() -> None:
    told = parent(FULL)
    order = [
        "14 hosts: nginx is dropping",
        "New, critical. ",
        "Also",
        "Worse for 5 h",
        "Flapping",
        "Forecast",
        "Fixed",
    ]
    order += ["2 runs missed", "Still open", "Unknown", "Nightly. 200 hosts", "Suppressed"]
    places = [told.index(part) for part in order]
    assert places == sorted(places)


@pytest.mark.parametrize(
    "expected",
    [
        "200 hosts: 3 critical (+3), 2 warning, 2 unknown (+2), 193 ok (-5). Next run: Monday 12:00 Europe/Berlin.",
        "14 hosts: nginx is dropping about 40 connections/s",
        "On node-20, node-21, node-22, node-23",
        "The accept queue on :80 is full (128/128).",
        "node-8: nginx accepts every connection again.",
        "node-5, node-6: Reverse path filter is strict, for 3 d",
        "New: node-9: could not be checked. Reason: no route to host",
        "node-10: some checks are incomplete. Reason: sudo: a password is required",
        "node-11: reachable again",
        "Suppressed: 3 findings (worst: critical), silenced by alice until 12:00: the move.",
        "2 runs missed (02:00, 03:00 UTC): the bot was down",
    ],
)
def test_the_message_says(expected: str) -> None:
    assert expected.replace(" ", "") in parent(FULL).replace(" ", "")


def test_one_cause_on_many_hosts_is_one_line() -> None:
    (one,) = digest_messages(SWEEP, digest(items=(item(NewsKind.NEW, *(f"n{n}" for n in range(14))),)), KEY)
    assert said(one).count("nginx is dropping") == 1


def test_a_host_that_does_not_answer_is_told_by_what_is_not_known() -> None:
    lost = digest(blind=FULL.blind[:1])
    (message,) = digest_messages(SWEEP, lost, KEY)
    assert message.text.startswith("node-9: could not be checked, so the state is unknown.")
    assert said(message).count("no route to host") + said(message).count("No route to host") == 1
    assert "Diagnose node-9" in said(message)


def test_a_fault_that_is_over_is_told_by_what_is_true_again() -> None:
    (message,) = digest_messages(SWEEP, digest(items=(item(NewsKind.RESOLVED),)), KEY)
    assert message.text == "node-3: nginx accepts every connection again. No action is needed."


def test_good_news_does_not_hide_what_is_still_open() -> None:
    known = (still(id="a", harm="their tunnels break"), still(id="b", harm="their tunnels break"))
    (message,) = digest_messages(SWEEP, digest(items=(item(NewsKind.RESOLVED),), open=known), KEY)
    assert message.text == "node-3: nginx accepts every connection again. 1 other finding is still open."
    assert said(message).count("their tunnels break") == 1


def test_the_worst_open_problem_leads_with_its_symptoms_and_the_notification_has_the_update() -> None:
    symptoms = (Symptom(harm="clients are waiting", hosts=("node-3",)),)
    known = still("node-3", severity=Severity.CRITICAL, places=(place(),), symptoms=symptoms)
    new = item(severity=Severity.WARNING, places=(place("node-4", harm="DNS lookups are slow"),))
    (message,) = digest_messages(SWEEP, digest(items=(new,), open=(known,)), KEY)
    places = [said(message).index(part) for part in ("nginx is dropping", "clients are waiting", "DNS lookups")]
    assert places == sorted(places)
    assert message.text == "node-4: DNS lookups are slow. 1 other finding is still open."


def test_an_unreadable_host_is_announced_although_a_known_problem_leads() -> None:
    (message,) = digest_messages(SWEEP, digest(blind=FULL.blind[:1], open=(still(places=(place(),)),)), KEY)
    assert message.text.startswith("node-9: could not be checked.")
    assert "no route to host" in said(message)


def test_each_line_has_the_manual_steps_of_its_own_destination() -> None:
    hosts = {"node-3": "10.0.0.8", "node-4": "10.0.0.9"}
    found = [
        host(name, Status.CRITICAL, findings=(finding(fingerprint=f"f-{name}", by_hand=(ManualStep(say=to),)),))
        for name, to in hosts.items()
    ]
    items = tuple(item(places=(place(name, harm=f"{to} is failing"),)) for name, to in hosts.items())
    verdict, _ = words.digest_verdict(SWEEP, digest(items=items), report(*found))
    assert [[step.say for step in cause.by_hand] for cause in verdict.causes] == [["10.0.0.8"], ["10.0.0.9"]]


def test_the_message_of_an_event_counts_the_later_ones_and_never_says_resolved() -> None:
    fleet = default_fleet()
    digests = [fleet.sees(host_report("n1", fleet.since_last_sweep("n1"))) for _ in range(3)]
    verdict, _ = words.digest_verdict(SWEEP, digests[0])
    for _ in range(8):
        fleet.sees(host_report("n1"))
    faults = {(fault.host, fault.fingerprint): fault for fault in fleet.faults}
    visit = digests[0].due - timedelta(seconds=6)
    text = said(verdict_message(verdict, (), Since(faults=faults, found={"n1": visit})))
    assert "Past event, warning. Dropped 600. It has happened 2 more times since." in text


def test_a_diagnosis_that_found_an_event_is_not_edited_to_say_resolved() -> None:
    fleet = default_fleet()
    found = host_report("n1", fleet.since_last_sweep("n1", relief="no longer dropping"))
    fleet.sees(found)
    verdict = build_verdict(report(found))
    since = Since(faults={(fault.host, fault.fingerprint): fault for fault in fleet.faults})
    assert verdict_message(verdict, (), since) == verdict_message(verdict)


def test_an_expected_problem_that_a_later_sweep_misses_is_not_called_resolved() -> None:
    fleet = default_fleet()
    found = host_report("n1", finding())
    fleet.sees(found)
    faults = {(fault.host, fault.fingerprint): close_expected_fault(fault, fault.last) for fault in fleet.faults}
    later = {fault.fingerprint: fault.last + timedelta(minutes=15) for fault in fleet.faults}
    since = Since(faults=faults, absent=frozenset(faults), absent_at=later)
    assert "Marked as expected." in said(verdict_message(build_verdict(report(found)), (), since))


QUIET = {
    "all well": (
        digest(quiet=True, hosts={Status.OK: 200}),
        "200 of 200 hosts healthy in the nightly sweep, nothing new.",
    ),
    "open": (digest(quiet=True, open=(still(),)), "Still open for 3 d: node-5, node-6, Reverse path filter is strict."),
    "unknown": (digest(quiet=True, hosts={Status.OK: 1, Status.UNKNOWN: 2}), "2 hosts are unknown."),
    "suppressed": (digest(quiet=True, held=FULL.held), "Suppressed: 3 findings (worst: critical), silenced by alice"),
    "faults that were seen once": (
        digest(quiet=True, hosts={Status.CRITICAL: 1}),
        "Findings on 1 host are not confirmed yet.",
    ),
    "nothing was read": (digest(quiet=True, hosts={}), "No hosts were checked."),
}


@pytest.mark.parametrize("case", QUIET)
def test_a_quiet_sweep_is_one_line_that_hides_neither_faults_nor_unknown_hosts(case: str) -> None:
    made, expected = QUIET[case]
    message = words.quiet_message(SWEEP, made)
    assert expected in said(message)
    assert len(message.blocks) == 1
    assert find_violations(message.body()) == []


EVERYWHERE = tuple(place(f"node-{n}.rack-{n % 9}.example") for n in range(200))
CROWD = digest(
    items=tuple(
        item(news, id=f"f{number}", title="t" * 140, places=EVERYWHERE) for news in NewsKind for number in range(25)
    ),
    open=tuple(still(*(f"node-{n}" for n in range(200)), id=f"o{number}", title="o" * 140) for number in range(60)),
    blind=tuple(
        UnknownHosts(reason="r" * 400, hosts=tuple(f"node-{n}" for n in range(200)), whole=True) for number in range(30)
    ),
    held=(Suppressed(why="w" * 400, count=10_000, worst=Severity.WARNING),) * 10,
    missed=("m" * 500,) * 5,
)


@pytest.mark.parametrize("made", [FULL, CROWD, digest(), digest(hosts={})], ids=["full", "crowd", "plain", "empty"])
def test_every_digest_fits_into_slack(made: Digest) -> None:
    whole = report(*(sick(f"node-{n}.rack-{n % 9}.example") for n in range(200)))
    messages = [*digest_messages(SWEEP, made, KEY), *words.build_digest_thread(SWEEP, made, whole).messages]
    messages += words.build_digest_thread(SWEEP, made, None).messages
    for message in messages:
        assert find_violations(message.body()) == []
        assert notification_faults(message) == []


def test_what_the_message_cuts_is_whole_in_a_file() -> None:
    below = words.build_digest_thread(SWEEP, CROWD, None)
    assert len(below.files) == 1
    assert len(below.messages) < 30, "a thread of hundreds is read by nobody"
    assert "node-199.rack-1.example" in below.files[0].text
    assert "o59" in below.files[0].text
    assert words.build_digest_thread(SWEEP, digest(items=(item(),)), None).files == ()


def test_the_thread_has_the_steps_by_hand_for_what_is_new_and_for_nothing_else() -> None:
    first = item(places=(place(fingerprint="accept-queue-overflow"),))
    other = finding("other", fingerprint="f-node-4", harm="clients wait", by_hand=(ManualStep(say="Look", run="ss"),))
    known = finding("known", fingerprint="k", harm="known", by_hand=(ManualStep(say="Wait", run="sleep 1"),))
    whole = report(sick("node-3"), host("node-4", Status.CRITICAL, findings=(other, known)))
    news = (first, item(NewsKind.NEW, "node-4", id="other"))
    told = [message.text for message in words.build_digest_thread(SWEEP, digest(items=news), whole).messages]
    assert told == [f"{name}: nginx is dropping about 40 connections/s. {phrases.FIX_MANUALLY}." for name in NEW]


def test_what_left_the_inventory_is_told_as_that_and_not_as_well() -> None:
    away = digest(items=(item(NewsKind.LEFT, "node-8", severity=Severity.WARNING),))
    assert "no longer checked: node-8 (Accept queue overflows, warning)" in parent(away)
    assert words.silenceable_findings(away) == ()


def test_only_what_hurts_can_be_silenced() -> None:
    calm = digest(items=(item(NewsKind.RESOLVED),))
    assert "Silence" not in parent(calm)
    assert words.silenceable_findings(calm) == ()
    assert [ident for ident, _, _ in words.silenceable_findings(FULL)][-1] == "rp-filter-drops"
    assert "Silence…" in parent(FULL)


@pytest.mark.parametrize("text", NAUGHTY, ids=range(len(NAUGHTY)))
def test_nothing_that_a_host_prints_becomes_markup_in_a_digest(text: str) -> None:
    hostile = digest(
        items=tuple(
            item(
                news, text or "h", "other", title=text, places=(item().places[0].model_copy(update={"summary": text}),)
            )
            for news in NewsKind
        ),
        open=(
            still(text, title=text),
            still(text, places=(place(text, harm=text),), symptoms=(Symptom(harm=text, hosts=(text, "other")),)),
        ),
        blind=(UnknownHosts(reason=text, hosts=(text,), whole=True),),
        held=(Suppressed(why=text, count=1, worst=Severity.INFO),),
        missed=(text,),
        sighted=(text,),
    )
    whole = report(host("node-3", Status.CRITICAL, findings=(finding(summary=text, cause=text),)))
    for message in (
        *digest_messages(SWEEP, hostile, KEY),
        words.quiet_message(SWEEP, hostile),
        *words.build_digest_thread(SWEEP, hostile, whole).messages,
        *words.build_digest_thread(SWEEP, hostile, None).messages,
    ):
        assert find_violations(message.body()) == []
        assert markup_left(message.text, message.blocks) == []


@settings(max_examples=40)
@given(st.text(max_size=200))
def test_no_text_breaks_a_list_of_sweeps_or_silences(text: str) -> None:
    fire = SweepRun("s", NOW, RunPhase.FAILED, why=text)
    sweep = SWEEP.__class__(text or "s", SWEEP.when, "all", title=text, zone=text)
    lined = SweepStatus(sweep, text, NOW, last=fire, pause=Pause(text, text, text, NOW))
    silent = Silence(text, text, text, text, text, NOW, NOW)
    for message in (
        plans.format_sweep_table(SweepList((lined,) * 40, text), NOW),
        plans.format_silences((silent,) * 90),
    ):
        assert find_violations(message.body()) == []
        assert markup_left(message.text, message.blocks) == []
    assert find_violations(plans.confirm_silence(silent).body()) == []
    assert find_violations(plans.confirm_pause(lined).body()) == []


def test_the_list_of_sweeps_tells_the_schedule_and_the_last_run() -> None:
    told = SweepRun("nightly", NOW - timedelta(hours=2), RunPhase.TOLD, digest=FULL)
    listed = said(plans.format_sweep_table(SweepList((SweepStatus(SWEEP, "every 1 h", NOW, last=told),)), NOW))
    assert "nightly: every 1 h. Last run 2 h ago: 4 updates, 1 open, 1 host unknown. Next: " in " ".join(listed.split())


def test_the_form_of_a_silence_comes_to_the_command_that_means_the_same() -> None:
    offered = hush.read_silence_choices({"choices": [["a", "A thing", ["n1", "n2"]], ["b", "B" * 300, ["n3"]]]})
    view = hush.build_silence_form(offered, hush.DigestOrigin(KEY, "C1", "1.1"))
    assert find_violations(view) == []
    assert hush.read_digest_origin(view["private_metadata"]) == hush.DigestOrigin(KEY, "C1", "1.1")
    state = {name: {name: {"selected_option": {"value": value}}} for name, value in
             ((hush.WHAT, "0"), (hush.WHERE, hush.THESE), (hush.HOW_LONG, "4h"))}  # fmt: skip
    typed = {hush.WHY: {hush.WHY: {"value": "it's the\n move"}}}
    command = hush.read_silence_form(state | typed, offered)
    assert not isinstance(command, dict)
    assert command.typed() == "/netdiag silence n1,n2 a for 4h because it's the move"
    everywhere = {hush.WHERE: {hush.WHERE: {"selected_option": {"value": hush.ALL}}}}
    assert hush.read_silence_form(state | everywhere | typed, offered).rest.startswith("all a for")
    assert hush.read_silence_form(state, offered) == {hush.WHY: "A reason is required."}
    assert hush.WHAT in hush.read_silence_form(typed, offered)
