"""`path` connects a failure with the change since the last diagnosis that caused it."""

import pytest
import yaml

from tests.accuracy.description import Description
from tests.accuracy.engineer import Engineer
from tests.accuracy.site import Namespace, build_site

pytestmark = [pytest.mark.needs("fleet"), pytest.mark.slow]

# web-1 has no route back, so only the history can show which gateway is right.
SITE = """
clients:
  - {host: client-1, url: "http://10.2.0.2:80/page"}
hosts:
  client-1:
    nics: {eth0: {network: office, addresses: [10.1.0.10/24]}}
    setup: ip route add default via 10.1.0.1
  gw-1:
    nics:
      eth0: {network: office, addresses: [10.1.0.1/24]}
      eth1: {network: dc, addresses: [10.2.0.1/24]}
    setup: sysctl -qw net.ipv4.ip_forward=1; iptables -t nat -A POSTROUTING -o eth1 -j MASQUERADE
  web-1:
    nics: {eth0: {network: dc, addresses: [10.2.0.2/24]}}
    daemons:
      web: {command: busybox httpd -f -h /srv/www}
"""


def test_a_new_gateway_that_is_silent_is_the_cause_and_is_reverted() -> None:
    with build_site(Description.model_validate(yaml.safe_load(SITE))) as site:
        engineer = Engineer.install(site, "changes")
        engineer.run_json("run", "all")
        site.run(Namespace("client-1"), "ip route replace default via 10.1.0.99")
        answer = engineer.run_json("path", "client-1", "10.2.0.2:80")
    assert (answer["broken_at"], answer["cause"]["id"]) == ("client-1", "path-recent-change"), answer["summary"]
    assert [(fix["action"], fix["with"]["via"]) for fix in answer["proposals"]] == [("route.replace", "10.1.0.1")]
