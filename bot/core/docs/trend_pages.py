"""Holds the pages for findings that come from history and peer comparisons rather than playbooks."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.core.durations import format_duration
from bot.core.faults.fault import CHECKS_UNKNOWN, HOST_UNREAD
from bot.core.trends.baseline import MIN_PERIOD, MIN_VISITS
from bot.core.trends.drift import REPORT_DURATION
from bot.core.trends.finding_kinds import CHANGED, LIMIT_FORECAST, OUTLIER, SETTING_DIFFERS
from bot.core.trends.forecast import MAX_EXTRAPOLATION, MIN_POINTS
from bot.core.trends.limit_forecasts import MIN_SHARE_OF_LIMIT
from bot.core.trends.outliers import MAJORITY, MIN_PEERS, OUTLIER_FACTOR


@dataclass(frozen=True, slots=True)
class TrendPage:
    """One finding and the texts of its page."""

    id: str
    title: str
    severities: str
    meaning: str
    condition: str
    notes: Sequence[str]
    advice: str


TREND_PAGES: Sequence[TrendPage] = (
    TrendPage(
        LIMIT_FORECAST,
        "Approaching a limit",
        "critical, warning or info",
        "A metric is rising and will reach its limit within the forecast horizon. The forecast gives a time range and "
        "a confidence. A `likely` forecast is a warning, or critical if the whole range is within an hour. A "
        "`possible` forecast has info severity. Once the metric reaches its limit, the finding stays critical.",
        f"A forecast needs at least {MIN_POINTS} data points. It uses the Theil-Sen slope and its 95% interval, and "
        f"extrapolates at most {MAX_EXTRAPOLATION:.0f} times the observed period. Measures below "
        f"{MIN_SHARE_OF_LIMIT:.0%} of their limit are ignored.",
        (
            "A cache that is filling up can look like a leak, so the severity is info if the growth is slowing down.",
            "To rule out a daily peak, netdiag compares the growth with the same hours yesterday and last week.",
            "A metric that rises and falls, like a garbage-collected heap, is ignored once it has fallen twice.",
        ),
        "Look for a leak, starting with the process's other findings. A higher limit or a restart only buys time.",
    ),
    TrendPage(
        OUTLIER,
        "Host is an outlier in its role",
        "warning",
        "A metric on this host is far higher than on other hosts with the same `role` label. The host is either "
        "getting more than its share of the load, or leaking a resource.",
        f"The value is at least {OUTLIER_FACTOR:.0f} times the median of {MIN_PEERS} or more peers, at least six times "
        "their spread above that median, and above the measure's `notable` threshold. A value within the host's own "
        f"baseline is not an outlier; `netdiag learn` needs {MIN_VISITS} data points over "
        f"{format_duration(MIN_PERIOD.total_seconds())} to compute one. If more than {MIN_PEERS} hosts and "
        f"{1 - MAJORITY:.0%} of the role stand out, only the baselines are used.",
        ("If the host stands out because it does different work from the others, give it its own `role` label.",),
        "Check the load balancer weights, and look for sticky clients or a leak.",
    ),
    TrendPage(
        SETTING_DIFFERS,
        "Kernel setting is inconsistent across hosts",
        "warning",
        "A `net.*` sysctl has the same value on nearly all hosts with this role, but a different value on this host.",
        f"At least {MIN_PEERS} hosts, and {MAJORITY:.0%} of the role's hosts that were read, agree on another value. "
        "Limits that the kernel derives from its memory size may differ by 5%.",
        ("If the difference is intentional, silence the finding or give the host its own role.",),
        "Set the same value on all hosts with that role, in /etc/sysctl.d or your configuration management.",
    ),
    TrendPage(
        CHANGED,
        "Kernel setting changed",
        "warning or info",
        "A `net.*` sysctl has changed since the last diagnosis. If netdiag made the change, the finding is "
        "informational and names the requester and approver.",
        f"The value differs from the stored one. The finding lasts {format_duration(REPORT_DURATION.total_seconds())}.",
        ("A reboot can also trigger this finding, because it resets values that are not saved in /etc/sysctl.d.",),
        "If the change was not intended, restore the old value and save it in /etc/sysctl.d.",
    ),
    TrendPage(
        HOST_UNREAD,
        "Host could not be checked",
        "warning",
        "netdiag could not collect any data from the host. The message gives the reason, such as an SSH timeout, a "
        "rejected key or a changed host key.",
        "The connection, the login or the diagnostic script failed.",
        ("The host's open findings stay open, because missing data never resolves a finding.",),
        "Run `netdiag doctor HOST` on the bot's machine. If the host was retired, remove it from the inventory.",
    ),
    TrendPage(
        CHECKS_UNKNOWN,
        "Some checks could not run",
        "warning",
        "The host responded, but some checks did not get the data that they need. The message gives the reason, such "
        "as a missing tool, a timeout or a login without root access.",
        "A check keeps returning unknown. Each reason is a separate finding.",
        ("An unknown check does not count as passed, so it may be hiding a problem.",),
        "Run `netdiag diagnose HOST` to list the checks, and `netdiag doctor HOST` to find missing tools or access.",
    ),
)


def render_index() -> Iterator[str]:
    yield from ("", "## Forecasts, outliers and drift", "")
    yield from (
        "[Sweeps](../sweeps.md) report these by comparing a host with its history or its peers, or if data is missing.",
        "",
    )
    yield from (f"- [{page.title}]({page.id}.md) (`{page.id}`)" for page in TREND_PAGES)


def render_page(page: TrendPage) -> Iterator[str]:
    yield from (f"# {page.title}", "", f"`{page.id}` · {page.severities} · reported by [sweeps](../sweeps.md)", "")
    yield from (page.meaning, "", "## Manual steps", "", page.advice, "")
    yield from ("## Notes and limitations", "", *(f"- {line}" for line in page.notes), "")
    yield from ("## Condition", "", page.condition)
