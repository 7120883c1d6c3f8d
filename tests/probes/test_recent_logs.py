"""`recent_logs` reports single errors on an idle host, and sends nothing but known phrases."""

import pytest

from bot.core.visit.probe import NotApplicable, Reading
from bot.probes import recent_logs
from bot.probes.container_engine.facts import ContainerEngineFacts
from bot.probes.failing_flows.logs import split_logs
from tests.probes.log_host import LogHost
from tests.shells import EACH_SYSTEM

pytestmark = pytest.mark.needs("namespaces")


@pytest.mark.parametrize("shell", EACH_SYSTEM)
def test_errors_are_counted_and_other_text_stays_on_the_host(shell: str) -> None:
    setup = r"""
        write_log 33 /var/log/app.log 'key hunter2: [Errno 99] Cannot assign requested address'
        write_log 33 /var/log/app.log 'key hunter3: [Errno 99] Cannot assign requested address'
        write_log 33 /var/log/app.log 'served hunter4'
        write_log 0 /var/log/auth.log 'sshd[7]: Connection reset by 10.0.0.9 port 4000 [preauth]'
        write_log 0 /var/log/haproxy.log 'web app/hunter5 0/0/0/-1/5002 504 198 - - sH-- 5/5/4/4/0 0/0 "GET /hunter6"'
        write_log 34 $'/var/log/a\nerror forged 1 1 1.log' ETIMEDOUT
    """
    output = LogHost(shell).run(setup, recent_logs.PROBE.script)
    facts = recent_logs.parse([Reading(output)], {})
    assert "hunter" not in output
    assert {error.log: (error.count, error.message.partition(" (")[0]) for error in facts.errors} == {
        "/var/log/app.log": (2, "Cannot assign requested address"),
        "/var/log/haproxy.log": (1, "HTTP 504, termination state sH"),
        "/var/log/a?error?forged?1?1?1.log": (1, "ETIMEDOUT"),
    }


def test_a_name_with_a_unicode_line_break_stays_in_its_row() -> None:
    text = "read 1\nerror /a\u2028b 1 1 1 refused\nlogged /a\x85b 1 refused\nunread undated 1 /a\xa0b\nlogs searched\n"
    other_lines, fields = split_logs(text, ContainerEngineFacts())
    assert other_lines == ["read 1"]
    assert [len(fields[name]) for name in ("recent_errors", "logged_limits", "log_gaps")] == [1, 1, 1]


def test_the_limits_of_the_host_can_deny_it() -> None:
    output = LogHost("dash").run("write_log 0 /var/log/a.log; echo 'deny logs' >/run/limits", recent_logs.PROBE.script)
    with pytest.raises(NotApplicable):
        recent_logs.parse([Reading(output)], {})
