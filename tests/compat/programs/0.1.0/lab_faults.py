"""Looks up a fault of the lab, as docs/lab.md of 0.1.0 describes."""

from bot.demo import faults

assert faults.FAULTS["stale-real-server"].part == "ipvs"
assert not faults.FAULTS["stuck-queue"].harmless
print("ok")
