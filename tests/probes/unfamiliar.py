"""Adds comments, unknown statements and unknown fields to the output of a tool, as a later version of it might.

`unfamiliar.py SEED TOOL [ARGUMENT…]` runs the tool and prints its output with such additions. It imports little,
because a visit starts it dozens of times.
"""

import sys
from collections.abc import Callable, Sequence
from zlib import crc32

# The words in a comment would change the result if it were read as a rule.
COMMENTS = ("progname firewalld", "handle 7", "was: tcp dport 9000 drop {", "dnat to 10.9.9.9:1 }", "jump elsewhere")


def _list_nft_variants(line: str, comment: str) -> Sequence[str]:
    common_variants = [f"{line} # {comment}", f"# {comment}\n{line}"]
    if line.startswith("table "):
        return [*common_variants, f"{line}\n\tzzoption 7", f"{line}\n\tzzobject first {{\n\t\tzzsize 7\n\t}}"]
    if line.startswith(("\tset ", "\tmap ")):
        return [*common_variants, f"{line}\n\t\tzzoption 7"]
    if line.startswith("\tchain "):
        return [*common_variants, f'{line}\n\t\tcomment "{comment}"']
    if " hook " in line:
        return [*common_variants, f"{line} zzoption 7;", f"{line}\n\t\tzzstatement 7"]
    if line.startswith("\t\t") and " : " not in line and {"accept", "drop", "reject", "jump", "dnat"} & {*line.split()}:
        comment_variants = [] if " comment " in line else [f'{line} comment "{comment}"']
        return [
            *common_variants,
            *comment_variants,
            f"\t\tzzstatement 7\n{line}",
            f"\t\tmeta zzfield 7 {line.lstrip()}",
        ]
    return common_variants


def _list_iptables_variants(line: str, comment: str) -> Sequence[str]:
    common_variants = [f"# {comment}\n{line}", f"zzdirective 7\n{line}"]
    counters, is_rule, rule = line.partition("-A ")
    if not is_rule:
        return [*common_variants, f"{line} zzfield"] if line.startswith(":") else common_variants
    chain, _, rest = rule.partition(" ")
    prefix = f"{counters}-A {chain}"
    comment_variants = (
        [] if "--comment" in line else [f'{prefix} -m comment --comment "not -j DROP -d 10.9.9.9" {rest}']
    )
    return [
        *common_variants,
        *comment_variants,
        f"{prefix} -m zzmatch --zzoption 7 {rest}",
        f"{prefix} -j ZZTARGET\n{line}",
    ]


def _list_ip_variants(line: str, _comment: str) -> Sequence[str]:
    return [f"{line} zzfield 7", f"{line} ZZFLAG", line.replace("\\", " zzfield 7 \\", 1)]


def _list_ss_variants(line: str, _comment: str) -> Sequence[str]:
    return [f"{line} zzfield:7", f"{line} zzflag", f"{line}\n\t zzinfo:(a7,b8)"]


def _list_config_variants(line: str, comment: str) -> Sequence[str]:
    blocks = ("zzblock {\n priority 1\n}", "zzblock\n{\n interface zz0\n}", "zzblock { virtual_router_id 9 }")
    additions = (f"! {comment}", "zzoption 7", "zzflag", "@zzrouter priority 1", *blocks)
    return [f"{line} # {comment}", *(f"{line}\n{addition}" for addition in additions)]


def _list_log_variants(line: str, _comment: str) -> Sequence[str]:
    time = line.partition(": ")[0]
    messages = ("(VI_1) zz advert count 7", "(VI_1) zzoption mismatch ignored", "Starting zz", "(VI_1) Entering zz")
    return [f"{line} (zzfield 7)", *(f"{line}\n{time}: {message}" for message in messages)]


VARIANTS: dict[str, Callable[[str, str], Sequence[str]]] = {
    "nft": _list_nft_variants,
    "ip": _list_ip_variants,
    "ss": _list_ss_variants,
    "keepalived.conf": _list_config_variants,
    "keepalived.log": _list_log_variants,
    **{
        f"{family}tables-{kind}-save": _list_iptables_variants for family in ("ip", "ip6") for kind in ("nft", "legacy")
    },
}


def add_unfamiliar(tool: str, text: str, seed: int) -> str:
    """Consecutive seeds go through all variants of each line. Digits do not matter, because counters rise."""
    lines = []
    for line in text.splitlines():
        number = seed + crc32("".join(item for item in line if not item.isdigit()).encode())
        variants = [line, *VARIANTS[tool](line, COMMENTS[number % len(COMMENTS)])]
        lines.append(variants[number % len(variants)] if line.strip() else line)
    return "".join(f"{line}\n" for line in lines)


if __name__ == "__main__":
    import os
    import subprocess

    name = os.path.basename(sys.argv[2])
    result = subprocess.run(sys.argv[2:], stdout=subprocess.PIPE, text=True, check=False)
    sys.stdout.write(add_unfamiliar(name, result.stdout, int(sys.argv[1])))  # noqa: TID251
    sys.exit(result.returncode)
