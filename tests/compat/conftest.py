import sys

import pytest

if "netdiag_launcher" in sys.modules:
    raise pytest.UsageError("tests/compat needs the compatibility layer: run it without other directories")
