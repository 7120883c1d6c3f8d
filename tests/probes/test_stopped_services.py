"""Which missing listeners mean that a service is down. tests/machines/test_failed_service.py has real units."""

import pytest

from bot.probes._listings.queues import AcceptQueue, QueueListing
from bot.probes.failing_flows.facts import LoggedLimit
from bot.probes.failing_flows.services import ServiceMemory, UnixServer, has_listener, judge_services
from bot.probes.unit_states import UnitState, UnitStatesFacts
from bot.probes.units import Unit, UnitsFacts

UNIT = "nginx.service"
MEMORY = ServiceMemory(ports=[22, 80, 443], ports_by_unit={UNIT: [80, 443]}, looked_up=[22, 80, 443])
CASES = {
    "stopped long ago": ({"seconds_ago": 600}, False, True),
    "in a deploy": ({"seconds_ago": 5}, False, False),
    "in a second deploy": ({"seconds_ago": 5}, True, False),
    "crashing again and again": ({"state": "activating", "result": "exit-code", "seconds_ago": 1}, True, True),
    "an init script's daemon, once": ({"state": "active", "seconds_ago": 9000}, False, False),
    "an init script's daemon, twice": ({"state": "active", "seconds_ago": 9000}, True, True),
    "starting": ({"state": "active", "detail": "running", "seconds_ago": 200}, True, False),
    "restarted without its port": ({"state": "active", "detail": "running", "seconds_ago": 700}, False, True),
    "still without its port": ({"state": "active", "detail": "running", "seconds_ago": 9000}, True, True),
    "a job's port was closed": ({"state": "active", "detail": "running", "seconds_ago": 9000}, False, None),
    "a finished job": ({"service_type": "oneshot"}, True, None),
    "in ExecStartPre=": ({"state": "activating", "detail": "start-pre", "seconds_ago": 200}, True, False),
    "loading with Type=notify": ({"state": "activating", "detail": "start", "seconds_ago": 590}, True, False),
    "stuck while starting": ({"state": "activating", "detail": "start", "seconds_ago": 610}, True, True),
    "waiting for another unit": ({"has_job": True, "seconds_ago": 200}, True, False),
    "waiting for a late restart": ({"state": "activating", "detail": "auto-restart", "seconds_ago": 200}, False, True),
    "disabled": ({"name": "other.service"}, True, None),
}
PATH = "/run/php/php-fpm.sock"
PHP = "php-fpm.service"
UNIX_MEMORY = ServiceMemory(unix_servers={PHP: UnixServer(paths=[PATH], invocation="a")})
FAILED = {"state": "failed", "detail": "failed", "result": "signal", "seconds_ago": 600}
CLOSED = "connect() ... unix ... failed: No such file or directory: while connecting to upstream"
UNIX_CASES = {
    "failed": (FAILED, "", True),
    "failed a moment ago": ({**FAILED, "seconds_ago": 5}, "", False),
    "stopped": ({"seconds_ago": 600}, "", False),
    "stopped, with failing clients": ({"seconds_ago": 600}, CLOSED, True),
    "stopped, beside a full queue": ({"seconds_ago": 600}, "unix ... failed: Resource temporarily unavailable", False),
    "starting": ({"state": "activating", "detail": "start", "seconds_ago": 200}, CLOSED, False),
    "stuck while starting": ({"state": "activating", "detail": "start", "seconds_ago": 700}, "", True),
    "restarted without its socket": ({"state": "active", "detail": "running", "seconds_ago": 700}, "", None),
    "the same, with failing clients": ({"state": "active", "detail": "running", "seconds_ago": 700}, CLOSED, True),
}


def build_units(**invocation_by_program):
    units = [
        Unit(name=f"{program.replace('_', '-')}.service", active=True, main_pid=pid, invocation=invocation)
        for pid, (program, invocation) in enumerate(invocation_by_program.items(), 100)
    ]
    of_pid = {str(unit.main_pid): unit.name for unit in units}
    return UnitsFacts(manager="systemd", units={unit.name: unit for unit in units}, of_pid=of_pid)


def build_listing(*addresses):
    """The listeners of the first unit."""
    queues = [
        AcceptQueue(
            listener=address,
            waiting=0,
            backlog=511,
            process="server[100]",
            place="host",
            protocol="tcp" if ":" in address else "unix",
        )
        for address in addresses
    ]
    return QueueListing(queues=queues, read=1)


def judge(memory, *units, enabled=None, error=""):
    states = [UnitState(**{"state": "inactive", "detail": "dead", **fields}) for fields in units]
    facts = UnitStatesFacts(units=states, started_at_boot=enabled or [unit.name for unit in states])
    errors = [LoggedLimit(log="/var/log/nginx/error.log", message=error, count=9)] if error else []
    return judge_services([*memory.ports_by_unit, *memory.unix_servers], memory, facts, 900, errors)


NO_UNITS = build_units()


@pytest.mark.parametrize(("fields", "was_missing", "confirmed"), CASES.values(), ids=CASES)
def test_a_service_is_down_if_it_is_enabled_and_stays_away(fields, was_missing, confirmed):
    memory = MEMORY.advance([22], NO_UNITS, {UNIT: False}) if was_missing else MEMORY
    services = judge(memory, {"name": UNIT, **fields})
    assert [service.confirmed for service in services] == ([] if confirmed is None else [confirmed])


@pytest.mark.parametrize(("seconds", "state"), [(200, "is starting"), (720, "has been starting for 12 min")])
def test_a_starting_service_is_not_called_stopped(seconds, state):
    (service,) = judge(MEMORY, {"name": UNIT, "state": "activating", "detail": "start-pre", "seconds_ago": seconds})
    assert (service.state, service.running) == (state, True)


@pytest.mark.parametrize(("state", "detail"), [("active", "running"), ("activating", "start")])
def test_a_start_without_the_port_does_not_end_an_outage(state, detail):
    memory = MEMORY.advance([22], NO_UNITS, {UNIT: True})
    assert judge(memory, {"name": UNIT, "state": state, "detail": detail, "seconds_ago": 5})[0].confirmed


def test_a_service_with_one_of_its_ports_is_not_missing():
    assert (MEMORY.list_missing([443], NO_UNITS), MEMORY.list_missing([22], NO_UNITS)) == ([], [UNIT])


@pytest.mark.parametrize(
    ("memory", "stopped"), [(MEMORY, [UNIT]), (MEMORY, []), (UNIX_MEMORY, [PHP]), (UNIX_MEMORY, [])]
)
def test_a_service_is_remembered_only_while_it_is_down(memory, stopped):
    for _ in range(2):
        memory = memory.advance([22], NO_UNITS, dict.fromkeys(stopped, True))
    assert memory.list_missing([22], NO_UNITS) == stopped


def test_a_new_port_is_looked_up_in_its_second_visit():
    assert not MEMORY.needs_owners([22, 8000], NO_UNITS, 0)
    assert MEMORY.advance([22, 8000], NO_UNITS, {}).needs_owners([22, 8000], NO_UNITS, 0)


def test_a_new_unit_is_looked_up_once_in_its_second_visit():
    units = build_units(php_fpm="a")
    assert not MEMORY.needs_owners([22], units, 0)
    memory = MEMORY.advance([22], units, {})
    assert memory.needs_owners([22], units, 0)
    memory = memory.add_owners(build_listing(PATH), "1", units, 0).advance([22], units, {})
    assert (memory.needs_owners([22], units, 0), memory.unix_servers) == (False, UNIX_MEMORY.unix_servers)


@pytest.mark.parametrize("addresses", [("@lock",), ("/run/systemd/journal/stdout",), (PATH, "0.0.0.0:9000")])
def test_other_sockets_do_not_make_a_unix_server(addresses):
    assert not ServiceMemory().add_unix_servers(build_listing(*addresses), build_units(php_fpm="a")).unix_servers


def test_a_unix_server_is_missing_after_a_restart_until_its_socket_is_seen():
    restarted = build_units(php_fpm="b")
    assert UNIX_MEMORY.list_missing([], build_units(php_fpm="a")) == []
    assert UNIX_MEMORY.list_missing([], restarted) == [PHP]
    assert UNIX_MEMORY.add_unix_servers(build_listing(PATH), restarted).list_missing([], restarted) == []


@pytest.mark.parametrize(("fields", "error", "confirmed"), UNIX_CASES.values(), ids=UNIX_CASES)
def test_a_unix_server_is_down_if_it_has_failed_or_its_clients_are_failing(fields, error, confirmed):
    services = judge(UNIX_MEMORY, {"name": PHP, **fields}, error=error)
    expected = [] if confirmed is None else [(PATH, confirmed)]
    assert [(service.listener, service.confirmed) for service in services] == expected


def test_failing_clients_count_only_against_the_server_that_stopped_last():
    other = {"fail2ban.service": UnixServer(paths=["/run/fail2ban/fail2ban.sock"], invocation="a")}
    memory = ServiceMemory(unix_servers={**other, **UNIX_MEMORY.unix_servers})
    units = {"name": "fail2ban.service", "seconds_ago": 9000}, {"name": PHP, "seconds_ago": 600}
    assert [service.unit for service in judge(memory, *units, error=CLOSED) if service.confirmed] == [PHP]


@pytest.mark.parametrize(("fields", "is_down"), [(FAILED, True), ({"seconds_ago": 600}, False)])
def test_a_service_with_only_its_socket_enabled_is_down_if_it_has_failed(fields, is_down):
    assert bool(judge(UNIX_MEMORY, {"name": PHP, **fields}, enabled=["php-fpm.socket"])) is is_down


def test_a_successor_on_the_same_socket_replaces_a_unix_server():
    (service,) = judge(UNIX_MEMORY, {"name": PHP, **FAILED})
    units = build_units(successor="a")
    assert has_listener(service, build_listing(PATH), units)
    assert list(UNIX_MEMORY.add_unix_servers(build_listing(PATH), units).unix_servers) == ["successor.service"]
