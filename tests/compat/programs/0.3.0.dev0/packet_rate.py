"""Defines a probe with the helpers of `bot.api` of a801793f."""

from typing import Annotated

from bot.api import BARRED, NONE, PartialFacts, Probe, Reading, Sampling, measure_seconds, parse_number, split_barred


class PacketRateFacts(PartialFacts):
    """The traffic of the loopback interface."""

    rate: Annotated[float | None, NONE]
    """Packets per second."""


def parse(readings, _other_facts):
    first, last = (parse_number(split_barred(reading.text)[0].strip()) for reading in readings)
    return PacketRateFacts(rate=(last - first) / measure_seconds(readings))


PROBE = Probe(
    name="packet_rate",
    question="How busy is the loopback interface?",
    script=BARRED + "cat /sys/class/net/lo/statistics/rx_packets",
    parse=parse,
    facts=PacketRateFacts,
    sampling=Sampling.COUNTER,
)

assert PROBE.parse([Reading("100", uptime=10.0), Reading("160", uptime=13.0)], {}).rate == 20
print("ok")
