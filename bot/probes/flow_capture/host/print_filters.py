# Prints the two filters for host/capture.py. It is appended to bot/core/flow/packet_filter.py, which
# provides `Leg`, `build_filter` and `chain`.
#
# Arguments: tcp|udp "SOURCE DESTINATION PORT ..." "NEXT_HOP ..."
# Output:    FILTER;NARROW_FILTER;   with four numbers per BPF instruction
# ruff: noqa: F821

import sys

protocol = sys.argv[1]
leg_words = sys.argv[2].split()
next_hops = sys.argv[3].split()

sources = leg_words[0::3]
destinations = leg_words[1::3]
ports = map(int, leg_words[2::3])
legs = [Leg(*fields) for fields in zip(sources, destinations, ports)]

for rare in (False, True):
    instructions = build_filter(protocol, legs, next_hops, rare=rare)
    print(*chain.from_iterable(instructions), end=";")
