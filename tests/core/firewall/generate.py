"""Generates random rule sets for the lab, in which every match is one that the evaluator should understand."""

from random import Random

NFT_MATCHES = (
    "tcp dport 80", "tcp dport != 22", "tcp dport { 22, 8000-8100 }", "tcp sport 80", "tcp dport < 100", "udp dport 80",
    "udp dport != 80", "ip saddr 10.7.1.0/24", "ip daddr != 10.7.2.2", "ip6 daddr fd07:2::/64",
    "ip6 saddr != fd07:1::2", "ip saddr @nets", "ip daddr . tcp dport @pairs", "ip daddr 10.7.2.1-10.7.2.9",
    'iifname "lan"', 'oifname "w*"', 'iifname != { "lo", "wan" }', 'oifname != "lan"', "ct state new",
    "ct state established,related", "ct state { new, untracked }", "ct state != new", "ct status dnat", "meta mark 1",
    "meta mark & 2 == 2", "ct mark != 0", "meta nfproto ipv6", "meta l4proto { tcp, udp }", "fib daddr type local",
    "fib saddr type != local", "tcp flags syn / fin,syn,rst,ack", "tcp flags & (syn | ack) == syn | ack",
    "tcp flags ack", "ct direction reply", "meta l4proto tcp ct original proto-dst 80", "ct original ip daddr 10.7.1.1",
    "icmp type echo-request", "counter", 'log prefix "drop { x" level debug limit rate 1000/second',
)  # fmt: skip
NFT_ACTIONS = (
    "accept", "accept", "drop", "reject", "return", "meta mark set 1", "meta mark set meta mark | 2",
    "ct mark set meta mark", "meta mark set ct mark", 'accept comment "drop"',
    "th dport vmap { 22 : drop, 80 : accept }", "ct state vmap { established : accept, invalid : drop }",
)  # fmt: skip
NFT_NAT = (
    "tcp dport 80 dnat ip to 10.7.2.2:8080", "tcp dport 22 redirect to :80", "tcp dport 80 dnat ip6 to [fd07:2::2]:22",
    "dnat ip to tcp dport map { 22 : 10.7.2.2, 8080 : 10.7.1.1 }", "tcp dport 8080 accept",
)  # fmt: skip
IPTABLES_MATCHES = (
    "-p tcp --dport 80", "-p tcp ! --dport 22", "-p tcp -m multiport --dports 22,8000:8100", "-p tcp --sport 80",
    "-p udp", "! -p udp", "-p tcp --syn", "-p tcp ! --syn", "-s {client}", "! -d {server}", "-i lan", "! -o w+",
    "-m conntrack --ctstate NEW", "-m state --state ESTABLISHED,RELATED", "-m conntrack ! --ctstate DNAT",
    "-m mark --mark 1", "-m mark ! --mark 2/2", "-m connmark --mark 1/1", "-m addrtype --dst-type LOCAL",
    "-m addrtype ! --src-type LOCAL", "-m iprange --dst-range {firewall}-{server}", "-m comment --comment '-j DROP'",
    "-m conntrack --ctorigdstport 80", "-m conntrack --ctdir REPLY", "-m set --match-set clients{version} src",
    "-m set ! --match-set pairs{version} dst,dst", "-m pkttype --pkt-type unicast",
)  # fmt: skip
IPTABLES_TARGETS = (
    "-j ACCEPT", "-j ACCEPT", "-j DROP", "-j REJECT", "-j RETURN", "-j MARK --set-mark 1", "-j MARK --or-mark 2",
    "-j CONNMARK --save-mark", "-j CONNMARK --restore-mark",
)  # fmt: skip
IPSETS = (
    "ipset -! create clients4 hash:net; ipset -! add clients4 10.7.1.0/24;"
    " ipset -! create clients6 hash:ip family inet6;"
    " ipset -! add clients6 fd07:1::2; ipset -! create pairs4 hash:ip,port; ipset -! add pairs4 10.7.2.2,tcp:80;"
    " ipset -! create pairs6 hash:ip,port family inet6; ipset -! add pairs6 fd07:2::2,tcp:80"
)


def generate_nftables(random: Random) -> str:
    def rules(*jumps: str) -> str:
        actions = [*NFT_ACTIONS, *(f"{verb} {chain}" for chain in jumps for verb in ("jump", "jump", "goto"))]
        return "".join(f"{random.choice(NFT_MATCHES)} {random.choice(actions)}\n" for _ in range(random.randint(1, 4)))

    text = "table inet own {\nset nets { type ipv4_addr; flags interval; elements = { 10.7.1.0/25, 10.9.0.0/16 }; }\n"
    text += "set pairs { type ipv4_addr . inet_service; elements = { 10.7.2.2 . 80, 10.7.1.1 . 22 }; }\n"
    text += f"chain b {{\n{rules()}}}\nchain a {{\n{rules('b')}}}\n"
    for hook in ("input", "forward", "output"):
        head = f"type filter hook {hook} priority {random.choice((-120, 7, 120))}"
        text += f"chain {hook}_rules {{\n{head}; policy {random.choice(('accept',) * 4 + ('drop',))};\n"
        text += f"meta l4proto {{ icmp, icmpv6 }} accept\n{rules('a', 'b')}}}\n"
    for hook in ("prerouting", "output"):
        text += f"chain {hook}_nat {{\ntype nat hook {hook} priority -100;\n{random.choice(NFT_NAT)}\n}}\n"
    source_nat = random.choice(("", 'oifname "wan" masquerade', "ip daddr 10.7.2.2 snat ip to 10.7.2.1"))
    return text + f"chain out_nat {{\ntype nat hook postrouting priority 100;\n{source_nat}\n}}\n}}\n"


def generate_iptables(random: Random) -> str:
    """Return input for iptables-restore, with placeholders for the addresses and the IP version."""
    lines = ["*filter", ":a -", ":b -"]
    for chain, jumps in (("b", ""), ("a", "b"), ("INPUT", "ab"), ("FORWARD", "ab"), ("OUTPUT", "ab")):
        if chain.isupper():
            lines += [f":{chain} {random.choice(('ACCEPT',) * 4 + ('DROP',))}", f"-A {chain} -p {{icmp}} -j ACCEPT"]
        targets = [*IPTABLES_TARGETS, *(f"{verb} {jump}" for jump in jumps for verb in ("-j", "-j", "-g"))]
        matches = [
            match for match in IPTABLES_MATCHES if {"INPUT": "-o ", "OUTPUT": "-i "}.get(chain, "?") not in match
        ]
        lines += [f"-A {chain} {random.choice(matches)} {random.choice(targets)}" for _ in range(random.randint(1, 4))]
    nat = ("--dport 80 -j DNAT --to-destination {target}:8080", "--dport 22 -j REDIRECT --to-ports 80", "-j ACCEPT")
    lines += ["COMMIT", "*nat", *(f"-A {chain} -p tcp {random.choice(nat)}" for chain in ("PREROUTING", "OUTPUT"))]
    lines += [f"-A POSTROUTING -o wan -j {random.choice(('MASQUERADE', 'ACCEPT'))}", "COMMIT", ""]
    return "\n".join(lines).replace("'", '"')
