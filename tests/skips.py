"""Adds `--strict-skips`, with which a skipped test fails unless the machine's kernel is the reason."""

from collections.abc import Generator

import pytest

EXPECTED_REASONS = (
    "needs a kernel that supports ",
    "this kernel ",
    "the tap driver of this kernel ",
    "needs /dev/fuse",
    "needs /dev/net/tun",
    "this machine does not allow user namespaces",
    # These depend on the cgroup version and on the controllers that are delegated.
    "needs a writable cgroup v2 hierarchy",
    "no container id in the process's control group ",
    "no control groups here that share out real time ",
    "no VRRP pair with a CPU quota ",
    "nothing may be real-time in this control group",
    "version 2: it goes with the fleet's own group",
)
"""How the reason of an expected skip begins. Nothing that `.ci/setup` could install belongs here."""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--strict-skips", action="store_true", help="fail on a skip that tests/skips.py does not expect")


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    _fail_unexpected_skip(item.config, report)
    return report


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(
    collector: pytest.Collector,
) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    report = yield
    _fail_unexpected_skip(collector.config, report)
    return report


def _fail_unexpected_skip(config: pytest.Config, report: pytest.TestReport | pytest.CollectReport) -> None:
    # pytest also reports an expected failure as skipped.
    if not config.getoption("strict_skips") or not report.skipped or hasattr(report, "wasxfail"):
        return
    _file, _line, message = report.longrepr
    reason = message.removeprefix("Skipped: ")
    if not reason.startswith(EXPECTED_REASONS):
        report.outcome = "failed"
        report.longrepr = f"unexpected skip: {reason}\nProvide what the test needs, or see tests/skips.py."
