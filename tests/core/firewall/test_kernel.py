"""The evaluator predicts what the real kernel does to real connections.

`FIREWALL_SEEDS=200` tries more random rule sets than the default run has time for.
"""

import os
from collections.abc import Iterator
from pathlib import Path
from random import Random

import pytest

from bot.core.path.flow import Flow
from tests.core.firewall.generate import IPSETS, generate_iptables, generate_nftables
from tests.core.firewall.lab import ADDRESSES, FLUSH, PORTS, Lab, build_lab

pytestmark = pytest.mark.needs("root", "nft", "ipset")
RULES = Path(__file__).parent / "rules"
IPTABLES_SYN_RULE = "iptables-nft -A INPUT -p tcp --syn"
NFT_NEW_STATE_RULE = (
    "nft 'add table inet t; add chain inet t c {{ type filter hook input priority 0; ct state new {}; }}'"
)
ROUTES = (("client", "firewall"), ("client", "server"), ("firewall", "server"), ("firewall", "firewall"))


@pytest.fixture(scope="module")
def network() -> Iterator[Lab]:
    with build_lab() as running_lab:
        yield running_lab


@pytest.fixture
def lab(network: Lab) -> Lab:
    network.run("firewall", FLUSH)
    return network


@pytest.mark.parametrize("seed", range(int(os.environ.get("FIREWALL_SEEDS", "2"))))
@pytest.mark.parametrize("tool", ["nft", "iptables-nft", "iptables-legacy"])
def test_kernel_verdicts_on_random_rules_match_the_prediction(lab: Lab, tool: str, seed: int) -> None:
    random = Random(f"{tool} {seed}")
    version = (4, 6)[seed % 2]
    addresses = ADDRESSES[version]
    if tool == "nft":
        lab.run("firewall", "nft -f -", rules := generate_nftables(random))
    else:
        target, icmp = (addresses["server"], "icmp") if version == 4 else (f"[{addresses['server']}]", "icmpv6")
        rules = generate_iptables(random).format(**addresses, version=version, target=target, icmp=icmp)
        lab.run("firewall", f"{IPSETS}; {tool.replace('ip', 'ip6') if version == 6 else tool}-restore", rules)
    for host, to in ROUTES:
        port = random.choice(PORTS)
        facts = lab.predict(host, addresses[to], port)
        # a rejected reply is reported to the server, so the client only sees silence
        expected = facts.verdict if facts.verdict != "accept" else facts.reply_verdict.replace("reject", "drop")
        actual = lab.connect(host, addresses[to], port, timeout=0.1 if expected == "drop" else 3)
        assert actual == expected, f"{host} to {to}:{port}\n{facts}\n{rules}"


@pytest.mark.parametrize(
    "rule",
    [
        "chain input { type filter hook input priority 0; tcp dport 80 drop; }",
        "chain INPUT { type filter hook input priority 0; ct state new tcp dport 80 drop; }",
        "chain INPUT { type filter hook input priority 0; tcp dport { 80, 81 } counter drop; }",
    ],
)
def test_a_native_table_with_the_name_of_an_iptables_table_is_read_with_nft(lab: Lab, rule: str) -> None:
    lab.run("firewall", "nft -f -", f"table ip filter {{ {rule}\n}}")
    closed_port, open_port = (lab.predict("client", "10.7.1.1", port) for port in (80, 22))
    assert (closed_port.verdict, open_port.verdict) == ("drop", "accept")
    assert closed_port.decided_by is not None
    assert (closed_port.decided_by.tool, closed_port.decided_by.table) == ("nft", "ip filter")


@pytest.mark.parametrize(("mode", "load"), [("iptables", "iptables-legacy-restore"), ("nftables", "nft -f -")])
def test_the_rules_of_kube_proxy_lead_to_the_endpoints_of_a_service(lab: Lab, mode: str, load: str) -> None:
    rules = (RULES / f"kube-proxy-{mode}.rules").read_text()
    lab.run("firewall", load, "\n".join(line for line in rules.split("\n") if "nfacct" not in line))
    web, empty = (lab.predict("client", address, 80) for address in ("10.96.1.1", "10.96.1.3"))
    assert [(backend.address, backend.port, backend.comment) for backend in web.backends] == [
        ("10.244.1.4", 8080, "shop/web"),
        ("10.244.1.6", 8080, "shop/web"),
    ]
    assert (web.verdict, web.source_nat) == ("accept", "masquerade")
    assert empty.decided_by is not None
    assert (empty.verdict, empty.decided_by.service, empty.backends) == ("reject", "shop/scaled-to-zero", [])
    assert lab.connect("client", "10.96.1.3", 80, timeout=3) == "reject"


@pytest.mark.parametrize("mode", ["iptables", "nftables"])
def test_thousands_of_services_are_pruned_to_the_one_that_was_asked_about(lab: Lab, mode: str) -> None:
    services = [(n, f"10.96.{n // 250}.{n % 250 + 1}", f"10.244.{n // 250}.{n % 250 + 1}") for n in range(1000)]
    if mode == "iptables":
        rules = "*nat\n:KUBE-SERVICES -\n-A PREROUTING -j KUBE-SERVICES\n" + "".join(
            f":SVC-{n} -\n-A KUBE-SERVICES -d {ip} -p tcp --dport 80 -j SVC-{n}\n-A SVC-{n} -j DNAT --to {pod}\n"
            for n, ip, pod in services
        )
        lab.run("firewall", "iptables-legacy-restore", rules + "COMMIT\n")
    else:
        chains = "".join(f"chain svc-{n} {{ dnat to {pod}; }}\n" for n, _, pod in services)
        elements = ", ".join(f"{ip} . tcp . 80 : goto svc-{n}" for n, ip, _ in services)
        rules = (
            f"table ip kube-proxy {{\n{chains}map ips {{ type ipv4_addr . inet_proto . inet_service : verdict;"
            f" elements = {{ {elements} }}; }}\nchain nat-prerouting {{ type nat hook prerouting priority dstnat;"
            " ip daddr . meta l4proto . th dport vmap @ips; }\n}"
        )
        lab.run("firewall", "nft -f -", rules)
    assert len(lab.read(Flow("10.96.2.7", 80, source="10.7.1.2"))) < 4000
    assert [backend.address for backend in lab.predict("client", "10.96.2.7", 80).backends] == ["10.244.2.7"]


@pytest.mark.parametrize(
    ("rules", "count", "seconds"),
    [
        (f"{IPTABLES_SYN_RULE} -m connlimit --connlimit-above 7 -j DROP", 7, None),
        (f"{IPTABLES_SYN_RULE} -m limit --limit 2/min -j ACCEPT; {IPTABLES_SYN_RULE} -j DROP", 2, 60),
        (f"{IPTABLES_SYN_RULE} -m hashlimit --hashlimit-above 3/hour --hashlimit-name x -j DROP", 3, 3600),
        (NFT_NEW_STATE_RULE.format("meter m { ip saddr limit rate over 4/minute } drop"), 4, 60),
        (NFT_NEW_STATE_RULE.format("ct count over 5 drop"), 5, None),
    ],
)
def test_a_rate_limit_is_reported_and_taken_as_not_reached(
    lab: Lab, rules: str, count: int, seconds: int | None
) -> None:
    lab.run("firewall", f"iptables-nft -A INPUT -m limit --limit 9/min -j LOG && {rules}")
    facts = lab.predict("client", "10.7.1.1", 22)
    assert (facts.verdict, [(limit.count, limit.seconds) for limit in facts.rate_limits]) == (
        "accept",
        [(count, seconds)],
    )


def test_notrack_skips_nat_and_a_huge_counter_stays_exact(lab: Lab) -> None:
    lab.run(
        "firewall",
        "iptables-nft -t raw -A PREROUTING -j CT --notrack; iptables-nft -t nat -A PREROUTING -j DNAT --to 10.7.2.2;"
        "iptables-nft -A INPUT -m conntrack --ctstate UNTRACKED -c 9007199254740993 1 -j DROP",
    )
    facts = lab.predict("client", "10.7.1.1", 80)
    assert (facts.untracked, facts.backends, [denial.packets for denial in facts.denials]) == (True, [], [2**53 + 1])
    assert lab.connect("client", "10.7.1.1", 80) == facts.verdict == "drop"
