"""Asks the kernel how it would route one connection and its answers, without sending a packet.

`ip route get` obeys policy rules, and for a packet that comes in by an interface also forwarding and the reverse path
filter. The connection is in the shell variables that `bot.core.path.flow.ask_about` sets.
"""

import re
from collections.abc import Sequence
from itertools import pairwise
from typing import Annotated

from bot.core.path.question import is_address
from bot.core.text import sanitize_text
from bot.core.visit.probe import NONE, Facts, JoinedFacts, NotApplicable, ParseError, Probe, Reading
from bot.probes._flow import ENTER_FLOW, HEX_ADDRESS, parse_hex_address, require_address
from bot.probes._names import RESOLVE
from bot.probes._text import parse_number, require_tools


class RouteAnswer(Facts):
    """Where the kernel would send a packet, or why it would not."""

    outcome: str
    """"sent" (to `next_hop`), "local" (it ends in this namespace) or "refused"."""
    reason: str = ""
    """The kernel's words if it is refused, for example "No route to host" when the host does not forward."""
    next_hop: str = ""
    """Address of the next hop: a gateway, or the destination itself on a connected network."""
    interface: str = ""
    """Interface by which the packet leaves; empty when it is refused."""
    source: str = ""
    """Source address that the kernel chooses; empty for a packet that is passed on."""
    mtu: int = 0
    """MTU of that route or interface in bytes; 0 when unknown."""
    neighbour: str = ""
    """State of the next hop's entry in the neighbour table, such as REACHABLE or FAILED; empty when there is none."""
    mac: str = ""
    """Hardware address of the next hop; empty when unknown."""


class FlowServer(Facts):
    """One real server of an IPVS service."""

    address: str
    """Its address."""
    port: int
    """Its port."""
    forward: str
    """How packets get there: "Masq", "Route", "Tunnel" or "Local"."""
    weight: int
    """Its share of new connections; 0 for none."""


class FlowRouteFacts(Facts):
    """How this host routes the connection that was asked about."""

    to: str
    """The destination, as an address."""
    port: int
    """Its port; 0 if none was asked about."""
    protocol: str
    """"tcp" or "udp"."""
    source: str
    """Address that the connection comes from; empty on the host that begins it."""
    card: str
    """Interface by which it comes in; empty on the host that begins it, or when unknown."""
    forwards: bool
    """Whether this namespace passes on packets that are not for itself (`ip_forward`, for IPv6 `forwarding`)."""
    strict: bool
    """Whether `card` only takes packets whose answers would leave by it (`rp_filter` 1 of it or `all`). IPv4 only."""
    addresses: list[str]
    """What the destination's name resolves to here, the address in use first; the destination itself if it is one.
    Empty if the name does not resolve."""
    name: str
    """The name by which the destination was asked for, if `to` was found by it; else empty."""
    known: list[str]
    """Addresses that the host of that name has, as far as netdiag knows; for a name of no host `to`, if a host has it.
    Empty until the way is known."""
    strange: bool
    """Whether the name leads to another address than these."""
    forth: RouteAnswer
    """The way of its packets."""
    back: Annotated[RouteAnswer | None, NONE]
    """The way of the answers; null when they would not pass here."""
    servers: list[FlowServer]
    """Real servers of the IPVS service with the destination's address and port, at most 50."""


SCRIPT = (
    ENTER_FLOW
    + require_tools("ip")
    + RESOLVE
    + r"""
look() { # word, words for `ip route get`: its answer, then the card and the neighbour; sets $device and $source
  word=$1 device= next= source=; shift
  said=$(at ip -o route get "$@" 2>&1); status=$?
  echo "$word $status $said"
  [ $status = 0 ] || return 0
  set -f; set -- $said; set +f
  [ "$1" = local ] || next=$1
  while [ $# -gt 1 ]; do
    case $1 in
      dev) device=$2 ;; src) source=$2 ;;
      via) next=$2; case $2 in inet*) next=$3 ;; esac ;;
    esac
    shift
  done
  [ -n "$next" ] || return 0
  echo "link $(at ip -o link show dev "$device")"
  echo "neighbour $(at ip -o neigh show to "$next" dev "$device")"
}
found=
# Programs use the name of a host, where it resolves. Its address in the inventory may be another one.
if [ -n "$flow_name" ] && [ -z "$flow_known" ]; then
  found=$(resolve "$flow_name" timeout 3) || [ $? = 127 ] || exit 125
fi
if [ -n "$found" ]; then echo "called $flow_name"
else
  found="name $flow_to"
  case $flow_to in *:*) ;; *[!0-9.]*) found=$(resolve "$flow_to") || exit; echo "called $flow_to" ;; esac
fi
[ -z "$flow_known" ] || echo "called $flow_name $flow_known"
[ -n "$found" ] || { echo "asked $flow_to $flow_port $flow_protocol - - 0"; exit 0; }
flow_to=${found%%"
"*}; flow_to=${flow_to#name }
if [ -z "$flow_source" ]; then
  look forth "$flow_to"
  [ -z "$source" ] || [ "$source" = "$flow_to" ] || look back "$source" from "$flow_to" iif "$device"
else
  # The card that has the address to which it was sent. If there is none, the card by which answers would leave.
  [ -n "$flow_card" ] || [ -z "$flow_via" ] ||
    flow_card=$(at ip -o addr show to "$flow_via" | awk '{ print $2; exit }')
  [ -n "$flow_card" ] || flow_card=$(at ip -o route get "$flow_source" | sed -n 's/.* dev \([^ ]*\).*/\1/p')
  # without a way back there is none, and only the routes of the destination itself can be asked
  set -- "$flow_to"; [ -z "$flow_card" ] || set -- "$flow_to" from "$flow_source" iif "$flow_card"
  look forth "$@"
  case $status$said in
    0local*) look back "$flow_source" from "$flow_to" ;;
    0*) look back "$flow_source" from "$flow_to" iif "$device" ;;
  esac
fi
case $flow_to in *:*) set -- ipv6/conf/all/forwarding ;; *)
  set -- ipv4/ip_forward ipv4/conf/all/rp_filter ${flow_card:+"ipv4/conf/$flow_card/rp_filter"} ;;
esac
echo "asked $flow_to $flow_port $flow_protocol ${flow_source:--} ${flow_card:--}" $(cd /proc/sys/net && at cat "$@")
echo "$found"
table=/proc/net/ip_vs; [ "$flow_pid" = 0 ] || table=/proc/$flow_pid/net/ip_vs
[ ! -r "$table" ] || awk -v to="$flow_to" -v port="$flow_port" -v protocol="$flow_protocol" '
"""
    + HEX_ADDRESS
    + r"""
  BEGIN { want = toupper(protocol) " " hexadecimal(to) ":" sprintf("%04X", port) }
  $1 == "->" { if (on && n++ < 50) print "server", $2, $3, $4; next }
  { on = ($1 " " $2 == want) }' "$table"
:
"""
)

_SETTINGS = 5
"""Words of the connection in the line `asked`. The kernel's settings follow."""
_MAC = re.compile(r"[0-9a-f]{2}(?::[0-9a-f]{2}){5}")


def parse(readings: Sequence[Reading], _seen: JoinedFacts) -> FlowRouteFacts:
    """Parse the answers. Raises ParseError, NotApplicable when no connection was asked about."""
    text = readings[-1].text
    if text.strip() == "unasked":
        raise NotApplicable("no connection was asked about")
    names: list[str] = []
    servers: list[FlowServer] = []
    routes: dict[str, dict[str, str]] = {}
    about: dict[str, str] = {}
    asked: list[str] = []
    called: list[str] = []
    for line in text.splitlines():
        word, _, rest = line.partition(" ")
        match word:
            case "forth" | "back":
                about = routes.setdefault(word, {"answer": rest})
            case "link" | "neighbour":
                about[word] = rest
            case "asked":
                asked = rest.split()
            case "called":
                called = [sanitize_text(one, 80) for one in rest.split()]
            case "name":
                names.append(require_address(rest))
            case "server":
                servers.append(_parse_server(rest.split()))
            case _:
                raise ParseError(f"expected a route, got {line[:60]!r}")
    if "forth" not in routes and not names:
        routes["forth"] = {"answer": "1 the name does not resolve"}
    if "forth" not in routes or len(asked) <= _SETTINGS:
        raise ParseError("no route was answered")
    to, port, protocol, source, card, forwards, *filters = asked
    answers = {word: _parse_answer(**route) for word, route in routes.items()}
    return FlowRouteFacts(
        to=require_address(to) if names else sanitize_text(to, 60),
        port=parse_number(port),
        protocol=sanitize_text(protocol, 10),
        source="" if source == "-" else sanitize_text(source, 60),
        card="" if card == "-" else sanitize_text(card, 40),
        forwards=forwards != "0",
        strict=max(filters, default="0") == "1",
        addresses=names,
        name="".join(called[:1]),
        known=[one for one in called[1:] if one != "-"],
        strange=len(called) > 1 and sanitize_text(to, 60) not in called,
        forth=answers["forth"],
        back=answers.get("back"),
        servers=servers,
    )


def _parse_answer(answer: str, link: str = "", neighbour: str = "") -> RouteAnswer:
    status, _, said = answer.partition(" ")
    if status != "0":
        reason = said.rpartition("answers: ")[2].strip() or "no reason"
        return RouteAnswer(outcome="refused", reason=sanitize_text(reason, 120))
    words, near = said.split(), neighbour.split()
    after = dict(pairwise(words))
    local = words[:1] == ["local"]
    next_hop = after.get("inet6") or after.get("via") or next(filter(is_address, words), "")
    mtu = after.get("mtu") or dict(pairwise(link.split())).get("mtu", "")
    return RouteAnswer(
        outcome="local" if local else "sent",
        next_hop="" if local else require_address(next_hop),
        interface=sanitize_text(after.get("dev", ""), 40),
        source=require_address(after["src"]) if "src" in after else "",
        mtu=parse_number(mtu) if mtu.isdecimal() else 0,
        neighbour=sanitize_text(near[-1], 20) if len(near) > 1 else "",
        mac=next((word for word in near if _MAC.fullmatch(word)), ""),
    )


def _parse_server(row: Sequence[str]) -> FlowServer:
    try:
        place, forward, weight = row
        address, _, port = place.rpartition(":")
        return FlowServer(
            address=parse_hex_address(address),
            port=int(port, 16),
            forward=sanitize_text(forward, 20),
            weight=int(weight),
        )
    except ValueError:
        raise ParseError(f"expected a real server, got {' '.join(row)[:60]!r}") from None


PROBE = Probe(
    name="flow_route",
    question="How would this host route the connection that was asked about?",
    script=SCRIPT,
    parse=parse,
    facts=FlowRouteFacts,
    timeout=10.0,
    max_bytes=65_536,
)
