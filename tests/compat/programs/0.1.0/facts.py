"""Builds facts from plain data, which pydantic converts and validates."""

from pydantic import ValidationError

from bot.probes.listen_queues import Listener, ListenFacts

row = {
    "netns": "1", "netns_label": "host", "local": "0.0.0.0:80", "address": "0.0.0.0", "port": "80", "recv_q": 129,
    "send_q": 128, "inode": 7, "drops": None, "pid": 50, "process": "nginx", "container": "", "pod": "", "unit": "",
}  # fmt: skip
(listener,) = ListenFacts(listeners=[row]).listeners
assert isinstance(listener, Listener)
assert listener.port == 80
try:
    ListenFacts(listeners="nonsense")
except ValidationError:
    print("ok")
