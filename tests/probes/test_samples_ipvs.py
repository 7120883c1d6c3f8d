"""IPVS tables, connections and totals of many directors are read."""

from collections.abc import Callable
from typing import Any

import pytest

from bot.core.visit.probe import ParseError
from bot.probes import rp_filter
from bot.probes.ipvs import tables as _ipvs
from tests.probes.sample_files import parse_ipvs_table, read_sample

pytestmark = pytest.mark.public_samples


TABLES: dict[str, dict[str, list[tuple[Any, ...]]]] = {
    "dpvs-destcheck.ipvsadm_-ln": {
        "192.168.88.1:80/tcp": [
            ("192.168.88.30:80", "FullNat", 1, 0, 0),
            ("192.168.88.68:80", "FullNat", 1, 0, 0),
        ]
    },
    "fwmark.ipvsadm_-ln": {"mark 8": [("192.168.1.197:0", "Route", 2, 0, 0)]},
    "k8s-134147-stale-vs.ipvsadm_grep": {"3.3.3.1:80/tcp": [], "8.5.2.2:80/tcp": []},
    "k8s-70493.ansible_multi_node": {
        "10.109.131.66:6379/tcp": [("172.31.3.224:6379", "Masq", 1, 0, 0), ("172.31.3.224:6379", "Masq", 1, 0, 0)]
    },
    "k8s-99162-graceful.ipvsadm_-Ln_-t": {
        "192.168.1.2:32502/tcp": [
            ("11.0.1.8:80", "Masq", 0, 3, 555),
            ("11.0.2.7:80", "Masq", 1, 0, 599),
            ("11.0.2.9:80", "Masq", 1, 0, 599),
            ("11.0.2.10:80", "Masq", 0, 48, 99),
            ("11.0.2.11:80", "Masq", 1, 0, 252),
            ("11.0.3.7:80", "Masq", 0, 63, 269),
            ("11.0.3.8:80", "Masq", 1, 0, 599),
        ]
    },
    "kube-router-docs.ipvsadm_-L_-n": {
        "10.3.0.1:443/tcp": [("10.10.3.2:443", "Masq", 1, 0, 0)],
        "10.3.0.10:53/tcp": [("10.2.0.2:53", "Masq", 1, 0, 0)],
        "10.3.0.15:2379/tcp": [("10.10.3.3:2379", "Masq", 1, 45, 0)],
        "10.3.0.155:2379/tcp": [("10.10.3.3:2379", "Masq", 1, 0, 0)],
        "10.3.0.10:53/udp": [("10.2.0.2:53", "Masq", 1, 0, 0)],
    },
    "noservers.ipvsadm_-Ln_--rate_empty": {},
}


@pytest.mark.parametrize("name", TABLES)
def test_ipvsadm_tables_from_many_directors_are_parsed(name: str) -> None:
    servers_by_service = {
        service: [
            (str(server.endpoint), server.forward, server.weight, server.active, server.inactive) for server in servers
        ]
        for service, servers in parse_ipvs_table(read_sample(f"ipvsadm/{name}")).items()
    }
    assert servers_by_service == TABLES[name]


def test_persistence_flags_are_parsed() -> None:
    service_row = next(row for row in read_sample("ipvsadm/kube-router-docs.ipvsadm_-L_-n") if row.startswith("TCP"))
    assert _ipvs.parse_virtual_service(service_row).flags == "persistent 10800 mask 0.0.0.0"


def test_connection_table_size_is_parsed() -> None:
    assert _ipvs.parse_table_size(read_sample("ipvsadm/lvs-dr-1M.ipvsadm_-ln_--stats")[0]) == 1048576
    assert _ipvs.parse_table_size(read_sample("ipvsadm/dodo.ipvsadm_-ln_--rate")[0]) == 4096


UNSUPPORTED_SAMPLES: dict[str, Callable[[str], object]] = {
    # names instead of numbers: they are cut off, and the port with them
    "ipvsadm/seed4-stale-rs.ipvsadm_grep": lambda text: parse_ipvs_table(text.splitlines()),
    # --stats and --rate print other columns
    "ipvsadm/loxilb.ipvsadm_-l_--stats": lambda text: parse_ipvs_table(text.splitlines()),
    "ipvsadm/lvs-dr-1M.ipvsadm_-ln_--stats": lambda text: parse_ipvs_table(text.splitlines()),
    "ipvsadm/dpvs-tc.ipvsadm_-ln_--stats": lambda text: parse_ipvs_table(text.splitlines()),
    "ipvsadm/mysql-lvs.ipvsadm_-L_-n_--stats_-t": lambda text: parse_ipvs_table(text.splitlines()),
    "ipvsadm/dodo.ipvsadm_-ln_--rate": lambda text: parse_ipvs_table(text.splitlines()),
    "ipvsadm/lab.ipvsadm_no_module": _ipvs.parse_timeouts,
}


@pytest.mark.parametrize("name", UNSUPPORTED_SAMPLES)
def test_non_table_output_is_rejected(name: str) -> None:
    with pytest.raises(ParseError, match="expected"):
        UNSUPPORTED_SAMPLES[name]("\n".join(read_sample(name)))


def test_ipvs_timeouts_are_parsed() -> None:
    assert _ipvs.parse_timeouts(read_sample("ipvsadm/seed4.ipvsadm_timeout_after_set")[0]) == (900, 30, 300)


CONNECTIONS = {
    "erlang-test.ip_vs_conn": {("10.0.79.182:8080", "10.0.79.182:8081", "SYN_RECV"): 2},
    "hotsos-kubernetes.ip_vs_conn": {},
    "indexed-go-comment.ip_vs_conn": {
        ("81.20.49.101:443", "10.117.106.12:443", "ESTABLISHED"): 5,
        ("81.20.49.146:443", "10.117.102.30:443", "SYN_RECV"): 1,
        ("81.20.49.101:443", "10.117.106.12:443", "TIME_WAIT"): 2,
        ("81.20.49.111:8081", "10.117.106.11:8081", "TIME_WAIT"): 1,
    },
}


@pytest.mark.parametrize("name", CONNECTIONS)
def test_connections_are_parsed_by_service_server_and_state(name: str) -> None:
    counts: dict[tuple[str, str, str], int] = {}
    for row in read_sample(f"proc_net_ip_vs_conn/{name}")[1:]:
        words = row.split()
        key = (
            str(_ipvs.parse_address_columns(words[3], words[4])),
            str(_ipvs.parse_address_columns(words[5], words[6])),
            words[7],
        )
        counts[key] = counts.get(key, 0) + 1
    assert counts == CONNECTIONS[name]


@pytest.mark.parametrize("name", ["lvs-names.ipvsadm_-L_-c", "seed4-synrecv.ipvsadm_-lnc_grep"])
def test_ipvsadm_connections_must_have_numeric_addresses(name: str) -> None:
    """Numeric addresses of real servers are read, names are refused."""
    for row in read_sample(f"ipvsadm_conn/{name}"):
        words = row.split()
        if words[0] != "TCP" or len(words) != 6:
            continue
        if words[5].rpartition(":")[2].isdecimal():
            assert str(_ipvs.parse_socket_address(words[5])) == words[5]
        else:
            with pytest.raises(ParseError, match="numeric address"):
                _ipvs.parse_socket_address(words[5])


def test_totals_are_hexadecimal() -> None:
    totals = read_sample("proc_net_ip_vs_stats/node_exporter-proc_net_ip_vs_stats")[2].split()
    assert _ipvs.parse_connection_total(totals) == 23765872
    assert (
        _ipvs.parse_connection_total(read_sample("proc_net_ip_vs_stats/hotsos-kubernetes.ip_vs_stats")[2].split()) == 0
    )


def test_effective_rp_filter_is_computed_for_a_kube_router_host() -> None:
    values = {}
    for row in read_sample("sysctl/seed4-rp_filter.sysctl"):
        key, _, value = row.partition(" = ")
        values[key.removeprefix("net.ipv4.conf.").removesuffix(".rp_filter")] = int(value)
    filters = rp_filter.compute_effective_filters(values)
    assert (filters.all, filters.loose) == (1, ["docker0"])
    assert "kube-bridge" in filters.strict
    assert "tun-192168926" in filters.strict
    assert "lo" not in filters.strict
