"""Declares the commands of the prunes that earlier releases planned.

The gate accepts them, so that those changes can still be applied and rolled back. Its ledger names each shape by its
hash, so none of them may change.
"""

from collections.abc import Iterator, Mapping
from functools import partial

from bot.actions.ipvs._server import BASIC_TYPES, EXTENDED_TYPES, GATE_TARGET, MORE_OPTIONS, SERVER_ARGUMENTS
from bot.core.change.command import Command, write_script_call

# Prints whether the server exists, its basic options, its thresholds, and whether another server has weight:
# "-m -w 1 0 0, others yes".
READ_SERVER = (
    r"""{ ipvsadm -Sn && ipvsadm -Ln "$1" "$2" --thresholds; } | """
    r"""awk -v kind="$1" -v service="$2" -v server="$3" '
  $1 == "-a" && $2 == kind && $3 == service && $5 == server { how = $6 " " $7 " " $8; next }
  $1 == "-a" && $2 == kind && $3 == service && $8 > 0 { others = 1 }
  $1 == "->" && $2 == server { limits = $3 " " $4 }
  END { print (how == "" ? "absent" : how " " limits) ", others " (others ? "yes" : "no") }'"""
)

READ_EXTENDED_SERVER = (
    r"""{ ipvsadm -Sn && ipvsadm -Ln "$1" "$2" --thresholds; } | """
    r"""awk -v kind="$1" -v service="$2" -v server="$3" '
  $1 == "-a" && $2 == kind && $3 == service && $5 == server { for (k = 6; k <= NF; k++) options = options " " $k; next }
  $1 == "-a" && $2 == kind && $3 == service && $8 > 0 { others = 1 }
  $1 == "->" && $2 == server { options = options ($3 ? " -x " $3 : "") ($4 ? " -y " $4 : "") }
  END { print "others " (others ? "yes" : "no") "," (options == "" ? " absent" : options) }'"""
)
"""sh: prints whether another server of the service has weight, and the server's options: "others yes, -m -w 1 -x 9"."""

WAIT_FOR_DRAIN = r"""read -r up rest </proc/uptime; end=$((${up%.*} + $4))
while :; do
  active=$(ipvsadm -Ln "$1" "$2" | awk -v server="$3" '$1 == "->" && $2 == server { print $5 }')
  [ "${active:-0}" -gt 0 ] || exit 0
  read -r up rest </proc/uptime
  [ "${up%.*}" -lt "$end" ] || {
    echo "$active connections are still active: the drain needs more time"; exit 1; }
  sleep 1
done"""

WAIT_FOR_ESTABLISHED = r"""read -r up rest </proc/uptime; end=$((${up%.*} + $4))
while :; do
  active=$(ipvsadm -Lnc | awk -v service="$2" -v server="$3" '
    $3 == "state" && $5 == "virtual" && $6 == "destination" { header = 1 }
    $3 == "ESTABLISHED" && $5 == service && $6 == server { count++ }
    END { print count + 0; exit !header }') || { echo "the IPVS connection table could not be read"; exit 1; }
  [ "$active" -gt 0 ] || exit 0
  read -r up rest </proc/uptime
  [ "${up%.*}" -lt "$end" ] || {
    echo "$active connections are still active: the drain needs more time"; exit 1; }
  sleep 1
done"""


def _declare_edits(read: str, output: str, more_options: str, types: Mapping[str, str]) -> Iterator[Command]:
    """The commands that drain and restore a server, and the check whose `output` proves its previous state."""
    command = partial(Command, netns=True, types=types)
    proof = write_script_call(read, f"<kind> {GATE_TARGET}"), output
    yield command("read", proof[0])
    yield command("change", f"ipvsadm -e {SERVER_ARGUMENTS} <forward> -w 0{more_options}", GATE_TARGET)
    for verb in ("-a", "-e"):
        template = f"ipvsadm {verb} {SERVER_ARGUMENTS} <forward> -w <weight>{more_options}"
        yield command("undo", template, GATE_TARGET, proof=proof)


RELEASED_COMMANDS = (
    *_declare_edits(READ_SERVER, "<forward> -w <weight> 0 0, others yes", "", BASIC_TYPES),
    *_declare_edits(
        READ_EXTENDED_SERVER, f"others yes, <forward> -w <weight>{MORE_OPTIONS}", MORE_OPTIONS, EXTENDED_TYPES
    ),
    *(
        Command("read", write_script_call(script, f"<kind> {GATE_TARGET} <seconds>"), netns=True, types=BASIC_TYPES)
        for script in (WAIT_FOR_DRAIN, WAIT_FOR_ESTABLISHED)
    ),
)
