"""keepalived is only restarted if its configuration can be tested, so that has to work with the packaged unit."""

from bot.core.visit.probe import Reading
from bot.probes import unit_details
from tests.machines.machine import Machine


def test_the_configuration_of_the_packaged_unit_can_be_tested(machine: Machine) -> None:
    machine.write("/etc/keepalived/keepalived.conf", "global_defs {\n}\ninclude conf.d/*.conf\n")
    output = machine.sh("sh", stdin=f"unit_names=keepalived\n{unit_details.PROBE.script}")
    details = unit_details.parse([Reading(output)], {}).units["keepalived"]
    assert (details.software, details.untestable) == ("keepalived", "")
