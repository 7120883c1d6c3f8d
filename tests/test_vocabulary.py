"""The vocabulary check finds replaced words in definitions, and accepts their standard uses."""

import pytest

from tests.vocabulary import list_problems


@pytest.mark.parametrize(
    ("path", "source", "rejected"),
    [
        ("bot/new.py", "class SweepDesk: ...", True),
        ("bot/new.py", "def run(wishes): ...", True),
        ("bot/new.py", "self._journal = 1", True),
        ("bot/herald.py", "", True),
        ("bot/probes/new.py", "READ_JOURNAL = 1", False),
        ("bot/new.py", "def look_up_firewall(background): ...", False),
        ("bot/new.py", "advice = failure.remedy", False),
        ("bot/core/hosts/host.py", "remedy: str", False),
    ],
)
def test_replaced_words_are_rejected_in_new_definitions(path, source, rejected):
    assert bool(list(list_problems(path, source))) is rejected


@pytest.mark.parametrize(
    ("source", "rejected"),
    [
        ("from tests.probes.test_live import NONCE", True),
        ("from tests.probes import host, test_live as live", True),
        ("from tests.probes import (\n    host,\n    test_live,\n)", True),
        ("import tests.probes.test_live", True),
        ("from .test_live import NONCE", True),
        ("from tests.probes.live import (NONCE)\ndef test_nonce(): ...", False),
        ("from aiohttp.test_utils import TestServer", False),
    ],
)
def test_imports_from_test_files_are_rejected(source, rejected):
    assert bool(list(list_problems("tests/new.py", source))) is rejected
