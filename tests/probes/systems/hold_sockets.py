"""A service in the guest that holds sockets in known states."""

import socket
import time
from collections import deque
from pathlib import Path

full_listener = socket.create_server(("127.0.0.1", 8080), backlog=3)
waiting_clients = [socket.create_connection(("127.0.0.1", 8080)) for _ in range(4)]

leaking_listener = socket.create_server(("::1", 8081), family=socket.AF_INET6, backlog=8)
close_wait_sockets = []
for _ in range(120):
    with socket.create_connection(("::1", 8081)):
        close_wait_sockets.append(leaking_listener.accept()[0])

unix_listener = socket.socket(socket.AF_UNIX)
unix_listener.bind("/run/shop.sock")
unix_listener.listen(16)
unix_clients = [socket.socket(socket.AF_UNIX) for _ in range(17)]
for client in unix_clients:
    client.connect("/run/shop.sock")

receiver = socket.socket(type=socket.SOCK_DGRAM)
receiver.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1)
receiver.bind(("127.0.0.1", 5140))
sender = socket.socket(type=socket.SOCK_DGRAM)
for _ in range(20):  # the qdisc's burst lets one through
    sender.sendto(bytes(1300), ("10.2.0.2", 9))

Path("/run/shop.ready").touch()
retrying_clients = deque(maxlen=10)  # each stays open long enough to retransmit its SYN
while True:  # some probes report only the drops that occur during a visit
    sender.sendto(bytes(1300), ("127.0.0.1", 5140))
    sender.sendto(b"denied", ("127.0.0.1", 7000))
    client = socket.socket()
    client.setblocking(False)
    client.connect_ex(("127.0.0.1", 8080))
    retrying_clients.append(client)
    time.sleep(0.5)
