"""Selects the tests on other projects' sample files. docs/contributing/test-data.md lists the sources."""

import json
import os
from pathlib import Path
from typing import Any

import pytest

VARIABLE = "PUBLIC_SAMPLES"


def find_public_sample(name: str) -> Path:
    """The path of a file or directory, for a test with the marker `public_samples`. Raises FileNotFoundError."""
    return Path(os.environ[VARIABLE], name).resolve(strict=True)


def load_slack_sample(name: str) -> Any:
    return json.loads(find_public_sample(f"contract/slack/{name}.json").read_text("utf-8"))


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", f"public_samples: reads files in ${VARIABLE}; deselected if that is not set")


def pytest_report_header() -> str:
    return f"{VARIABLE}: {os.environ.get(VARIABLE) or 'not set, so the tests on public samples are deselected'}"


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if not os.environ.get(VARIABLE):
        config.hook.pytest_deselected(items=[item for item in items if item.get_closest_marker("public_samples")])
        items[:] = [item for item in items if not item.get_closest_marker("public_samples")]
