"""A mock of dockerd with one container: its state files, its process name and pid file, and GET /networks."""

import argparse
import json
import os
import socketserver
from http.server import BaseHTTPRequestHandler
from pathlib import Path

NETWORK = {
    "Name": "app",
    "Id": "b" * 64,
    "Driver": "bridge",
    "IPAM": {"Config": [{"Subnet": "172.20.0.0/24", "Gateway": "172.20.0.1"}]},
    "Options": {"com.docker.network.bridge.name": "br-app"},
}
PORTS = {"80/tcp": [{"HostIp": "0.0.0.0", "HostPort": "8080"}]}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + json.dumps([NETWORK]).encode())


def main():
    parser = argparse.ArgumentParser()
    for option in ("--data-root", "--pidfile", "--config-file"):
        parser.add_argument(option, type=Path)
    parser.add_argument("container_pid", type=int)
    options = parser.parse_args()
    container = options.data_root / "containers" / ("a" * 64)
    for directory in (container, options.data_root / "volumes", options.pidfile.parent):
        directory.mkdir(parents=True, exist_ok=True)
    config = {
        "State": {"Running": True, "Pid": options.container_pid},
        "ID": container.name,
        "Name": "/web",
        "NetworkSettings": {"Networks": {"app": {"IPAddress": "172.20.0.2"}}, "Ports": PORTS},
    }
    (container / "config.v2.json").write_text(json.dumps(config))
    (container / "hostconfig.json").write_text(json.dumps({"NetworkMode": "app", "PortBindings": PORTS}))
    Path("/proc/self/comm").write_text("dockerd")
    options.pidfile.write_text(str(os.getpid()))
    with (options.data_root / "volumes/metadata.db").open("w"):
        socketserver.UnixStreamServer("/run/docker.sock", Handler).serve_forever()


if __name__ == "__main__":
    main()
