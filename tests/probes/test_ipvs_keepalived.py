"""The `ipvs` probe finds the lines of keepalived's configuration that define a real server, and leaks no secrets."""

import subprocess
import tracemalloc
from pathlib import Path

import pytest

from bot.core.visit.probe import Reading
from bot.core.visit.unprivileged import UNPRIVILEGED
from bot.probes._keepalived_files import UNRESOLVED, Budget, define_readers, read_statements
from bot.probes.ipvs import IpvsFacts, parse
from bot.probes.ipvs.keepalived import FILTER
from bot.probes.ipvs.script import _READ_OWNERS
from bot.probes.netns import Namespace, NetnsFacts

TABLE = """\
4026531840 1 41

/proc/1/net/ip_vs:TCP  0A090001:0050 rr
/proc/1/net/ip_vs:  -> 0A000202:0050      %s    1      0          0

"""
SERVER = "real_server 10.0.2.2 80 {\n}\n"


def service(body: str = SERVER, head: str = "10.9.0.1 80") -> str:
    return f"virtual_server {head} {{\n{body}protocol TCP\n}}\n"


def send(place: Path, files: dict[str, str]) -> str:
    """Return what the host prints for a configuration."""
    for name, text in files.items():
        (place / name).parent.mkdir(exist_ok=True)
        (place / name).write_text(text)
    main = "DEFAULT_CONFIG=$1/main.conf; print_default_configuration | number_lines 1 9"
    script = UNPRIVILEGED + define_readers(FILTER, 100_000) + _READ_OWNERS + main
    done = subprocess.run(["sh", "-c", script, "sh", place], capture_output=True, text=True, check=True)
    return done.stdout.replace(str(place), "")


def read(place: Path, main: str, others: dict[str, str] | None = None, forward: str = "Masq") -> IpvsFacts:
    table = TABLE % forward
    first = table + send(place, {"main.conf": main, **(others or {})})
    return parse([Reading(text=first, uptime=1.0), Reading(text=table, uptime=2.0)], {})


@pytest.mark.parametrize(
    ("main", "line"),
    [
        (service(), 2),
        ("! comment\n\nvirtual_server 10.9.0.1 80\n{\n protocol TCP\n real_server 10.0.2.2 80 # {\n {\n }\n}\n", 6),
        (service("real_server 10.0.2.2 {\n}\n"), 2),
        (service("sorry_server 10.0.2.2 80\n"), 2),
        ("$VIP=10.9.0.1\n$PORT=80\n" + service(head="${VIP} $PORT"), 4),
        ("virtual_server_group web {\n10.9.0.0-3 80\nfwmark 8\n}\n" + service(head="group web"), 6),
        ("virtual_server_group web {\n10.9.0.2 80\n}\n" + service(head="group web"), None),
        (service(head="10.9.0.1 443"), None),
        (service("real_server 10.0.2.2 8080 {\n}\n"), None),
        (service().replace("TCP", "UDP"), None),
        (service("#" + SERVER.replace("\n}", "\n#}")), None),
    ],
)
def test_a_server_is_found_only_in_the_block_of_its_service(tmp_path: Path, main: str, line: int | None) -> None:
    facts = read(tmp_path, main)
    assert facts.real_servers[0].configured_at == (f"/main.conf:{line}" if line else "")
    assert facts.tables["4026531840"].keepalived_config_complete


def test_direct_routing_ignores_the_configured_port(tmp_path: Path) -> None:
    facts = read(tmp_path, service("real_server 10.0.2.2 8080 {\n}\n"), forward="Route")
    assert facts.real_servers[0].configured_at == "/main.conf:2"


def test_includes_are_followed_into_a_block_which_passes_on_its_settings(tmp_path: Path) -> None:
    main = "global_defs {\nlvs_timeouts tcpfin 900\n}\n" + service("inhibit_on_failure\ninclude servers/*.conf\n")
    included = "\nreal_server 10.0.2.2 80 {\nweight 1\nHTTP_GET {\nurl {\npath /\n}\n}\n}\n"
    facts = read(tmp_path, main, {"servers/web.conf": included})
    (server,) = facts.real_servers
    assert (server.configured_at, server.health_check_at) == ("/servers/web.conf:2", "/servers/web.conf:4")
    assert server.inhibit_on_failure
    assert facts.tables["4026531840"].timeouts_configured_at == "/main.conf:2"


@pytest.mark.parametrize(
    "main",
    [
        service("~SEQ(N, 1, 3) real_server 10.0.2.${N} 80 {\n}\n"),
        service("real_server $UNDEFINED 80 {\n}\n"),
        service("include {a,b}.conf\n"),
        service(head="group undefined"),
        "virtual_server 10.9.0.1 80 {\n",
    ],
)
def test_a_configuration_that_is_not_understood_proves_no_absence(tmp_path: Path, main: str) -> None:
    assert not read(tmp_path, main).tables["4026531840"].keepalived_config_complete


def test_secrets_stay_on_the_host(tmp_path: Path) -> None:
    check = (
        'MISC_CHECK { misc_path /bin/check s3cret\nmisc_path "/bin/check {s3cret"\n}\nHTTP_GET {\npath /?s3cret\n}\n'
    )
    main = "$TOKEN=s3cret\n$KEY=deadbeef\n$P=4711\nauthentication {\nauth_pass s3cret\nauth_pass $P\n}\n"
    sent = send(tmp_path, {"main.conf": main + service(f"real_server 10.0.2.2 80 {{ # s3cret\n{check}}}\n")})
    assert "MISC_CHECK" in sent
    assert "s3cret" not in sent
    assert "deadbeef" not in sent
    assert "4711" not in sent


def test_a_variable_is_sent_if_another_file_uses_it(tmp_path: Path) -> None:
    files = {"main.conf": "include vars.conf\n" + service(head="$VIP 80"), "vars.conf": "$VIP=10.9.0.1\n$P=1.2\n"}
    assert [word for word in send(tmp_path, files).split() if "=" in word] == ["$VIP=10.9.0.1"]


@pytest.mark.parametrize(("span", "place"), [("fd00:9::9-b", "/main.conf:5"), ("fd00:9::b-10", "")])
def test_an_ipv6_range_in_a_group_is_hexadecimal(tmp_path: Path, span: str, place: str) -> None:
    zeros = "0000:" * 5
    table = (
        (TABLE % "Masq").replace("0A090001", f"[fd00:0009:{zeros}000a]").replace("0A000202", f"[fd00:0002:{zeros}0002]")
    )
    main = f"virtual_server_group web {{\n{span} 80\n}}\n" + service("real_server fd00:2::2 80 {\n}\n", "group web")
    first = Reading(text=table + send(tmp_path, {"main.conf": main}), uptime=1.0)
    facts = parse([first, Reading(text=table, uptime=2.0)], {})
    assert facts.real_servers[0].configured_at == place
    assert all(table.keepalived_config_complete for table in facts.tables.values())


def test_a_reversed_range_ends_the_parsing_of_its_service(tmp_path: Path) -> None:
    main = "virtual_server_group web {\n10.9.0.9-1 80\n}\n" + service(head="group web")
    assert not read(tmp_path, main).tables["4026531840"].keepalived_config_complete


def parse_with_tenants(configuration: str, daemons: int) -> IpvsFacts:
    """Parse a reading in which daemons in another namespace have this configuration, and precede the host's own."""
    rows = (TABLE % "Masq").split("\n\n")[1]
    table = f"4026532000 7 1\n4026531840 1 41\n\n{rows.replace('/proc/1/', '/proc/7/')}\n{rows}\n\n"
    files = {f"7 {100 + number}": configuration for number in range(daemons)} | {"1 9": service()}
    first = table
    for owner, text in files.items():
        first += f"file {owner} /main.conf\n"
        first += "".join(f"line {owner} {number} {line}\n" for number, line in enumerate(text.splitlines(), 1))
    host = Namespace.model_construct(label="host", host=True)
    seen = {"netns": NetnsFacts.model_construct(namespaces={"4026531840": host})}
    return parse([Reading(text=first, uptime=1.0), Reading(text=table, uptime=2.0)], seen)


@pytest.mark.parametrize("uses", [4, 90], ids=["many lines", "long lines"])
def test_variables_cannot_exhaust_the_memory(uses: int) -> None:
    configuration = f"$A={'1. ' * 66}\n" + f"real_server {'$A' * uses}\n" * (20_000 // uses)
    tracemalloc.start()
    try:
        facts = parse_with_tenants(configuration, daemons=1)
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert peak < 40_000_000
    assert not facts.tables["4026532000"].keepalived_config_complete


@pytest.mark.parametrize(
    "configuration",
    ["protocol TCP\n" * 19_000, "virtual_server_group G {\nfd00::1-9000 80\n}\n" + service(head="group G")],
    ids=["lines", "real servers"],
)
def test_daemons_share_one_budget_and_the_hosts_is_read_first(configuration: str) -> None:
    tables = parse_with_tenants(configuration, daemons=3).tables
    assert not tables["4026532000"].keepalived_config_complete
    assert tables["4026531840"].keepalived_config_complete


def test_wildcard_includes_are_charged_to_the_budget() -> None:
    files = {f"/{number:a>250}": [] for number in range(100)}
    files["/main"] = [(number, f"include /*{'[ab]' * 45}b*") for number in range(900)]
    *_, last = read_statements(files, "/main", Budget())
    assert (last.words, last.line < 200) == ([UNRESOLVED], True)
