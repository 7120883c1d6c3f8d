"""Loads the readers of the records that probes pass on within a visit. `bot/probes/records.yaml` declares them."""

from bot.core.visit.scripts import read_script

RECORD_FUNCTIONS = read_script(__name__, "records.sh")
"""Defines the shell functions `has_record` and `for_each_record`."""

READ_RECORDS = read_script(__name__, "records.awk")
"""Defines the awk functions `has_record`, `read_records` and `index_records`."""
