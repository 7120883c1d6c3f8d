"""Firewall rules are read on a kernel that has nf_tables built in."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.core.path.flow import Flow, bind_flow
from bot.core.visit.probe import Reading
from bot.probes import flow_filter, net_config
from tests.core.firewall.lab import Lab, build_lab

pytestmark = [
    pytest.mark.needs("root"),
    pytest.mark.skipif(Path("/sys/module/nf_tables/refcnt").exists(), reason="nf_tables is a module here"),
]
RULE = "tcp dport 80 drop"


@pytest.fixture
def lab() -> Iterator[Lab]:
    with build_lab() as built_lab:
        chain = "add table inet t; add chain inet t c { type filter hook forward priority 0; }"
        built_lab.run("firewall", f"nft '{chain}; add rule inet t c {RULE}'")
        yield built_lab


@pytest.mark.parametrize("modules", ["/proc/modules", "/dev/null"], ids=["as it is", "with an empty module list"])
def test_the_rules_are_read(lab: Lab, modules: str) -> None:
    """A kernel that supports modules has /proc/modules, where a built-in nf_tables does not appear."""

    def run(script: str) -> str:
        return lab.run("firewall", script.replace("/proc/modules", modules))

    assert lab.connect("client", "10.7.2.2", 80) == "drop"
    text = run(bind_flow(flow_filter.PROBE, Flow("10.7.2.2", 80, source="10.7.1.2")).script)
    assert RULE in flow_filter.parse([Reading(text)], {}).model_dump_json()
    assert RULE in run(net_config.PROBE.script)
