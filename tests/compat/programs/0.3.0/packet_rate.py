"""Defines a probe with the helpers of `bot.api` of 0.3.0."""

from typing import Annotated

from bot.api import (
    NULL_MEANS_ABSENT,
    REPORT_INACCESSIBLE,
    PartialFacts,
    Probe,
    Reading,
    Sampling,
    elapsed_seconds,
    parse_number,
    split_inaccessible,
)


class PacketRateFacts(PartialFacts):
    """The traffic of the loopback interface."""

    rate: Annotated[float | None, NULL_MEANS_ABSENT]
    """Packets per second."""


def parse(readings, _other_facts):
    first, last = (parse_number(split_inaccessible(reading.text)[0].strip()) for reading in readings)
    return PacketRateFacts(rate=(last - first) / elapsed_seconds(readings))


PROBE = Probe(
    name="packet_rate",
    question="How busy is the loopback interface?",
    script=REPORT_INACCESSIBLE + "cat /sys/class/net/lo/statistics/rx_packets",
    parse=parse,
    facts=PacketRateFacts,
    sampling=Sampling.COUNTER,
)

assert PROBE.parse([Reading("100", uptime=10.0), Reading("160", uptime=13.0)], {}).rate == 20
print("ok")
