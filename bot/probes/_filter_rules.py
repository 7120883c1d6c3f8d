"""Shell and awk code that reads the firewall rules."""

from bot.core.visit.scripts import read_script
from bot.probes._text import FIND_RULE_SAVERS

PRINT_RULES = FIND_RULE_SAVERS + read_script(__name__, "_filter_rules.print.sh")
"""Shell function `dump_rules`, which prints all rules with their counters for the `$kinds` of tables (" ip ip6 nft ").

`$within` is a command prefix, for example to enter a network namespace. `$families` can restrict it to ip or ip6.
"""

STRIP_COMMENTS = read_script(__name__, "_filter_rules.strip_comments.awk")
"""An awk rule that every program which reads nft's output begins with."""

READ_RULES = STRIP_COMMENTS + read_script(__name__, "_filter_rules.parse.awk")
"""awk rules for the output of `dump_rules`. They call `deny(count, text)` for each rule or policy that denies.

`tool`, `table` and `chain` locate the rule, and `count` is "-" without a counter. `pass` is 1 in the second sample,
after which `hooks(tool SUBSEP table SUBSEP chain)` returns the netfilter hooks that lead to a chain.
"""

PRUNE_RULES = STRIP_COMMENTS + read_script(__name__, "_filter_rules.prune.awk", LARGE=1500, MAX_ELEMENTS=2000)
"""An awk program that reduces those rules to what packets with the `wanted` addresses and ports can reach."""
