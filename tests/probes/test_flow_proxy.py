"""The filter of HAProxy's configuration keeps the `defaults` section that each section inherits from."""

import subprocess

import pytest

from bot.core.server_config.reader import define_servers, define_walker
from bot.core.visit.scripts import read_script
from bot.probes import flow_proxy
from tests.shells import EACH_AWK_LINE

HEADINGS = ["defaults", "defaults web", "defaults from web", "backend shop", "backend shop from web"]


@pytest.mark.parametrize("awk", EACH_AWK_LINE)
def test_section_headings_keep_their_name_and_their_defaults(awk: str) -> None:
    walker = define_walker(read_script(flow_proxy.__name__, "pick_statements.awk"))
    script = f'select_server haproxy; eval "$config_settings"; {awk} "$SPLIT_CONFIG"'
    argv = ["sh", "-c", define_servers("haproxy") + walker + script]
    text = "".join(f"|{heading}  # from secret\n" for heading in HEADINGS)
    result = subprocess.run(argv, input=text, capture_output=True, text=True, check=True)
    assert [line.rpartition(":")[2] for line in result.stdout.splitlines()] == HEADINGS
