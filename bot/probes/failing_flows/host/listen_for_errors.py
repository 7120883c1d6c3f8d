# Captures packet headers for a few seconds, and prints the flows that are failing.
#
# Refused and reset connections leave no socket behind, so only their packets show who was involved. Raw sockets receive
# them: TCP packets with SYN, FIN or RST, ICMP errors, and on request UDP datagrams (InboundTracker). Nor is there a
# socket for a connection that a server closes right after accepting it, that a firewall drops, or that a router
# forwards without conntrack. For those, a packet socket shows both directions (ConnectionTracker).
#
# This must run on Python 3.5. Everything below this header is uploaded to the host, including comments.
#
# Arguments: NAMESPACE SYMPTOMS SECONDS. NAMESPACE only labels the output. These words in SYMPTOMS have an effect:
#   errors      print "skipped" if raw sockets are unavailable
#   closed      also capture UDP
#   swallowed   also report incoming SYNs without a reply
#   untracked   like "swallowed", and print "skipped" if raw or packet sockets are unavailable
#   rare        like "swallowed", and report outgoing SYNs without a reply, and flows that failed only once
#
# Output, which rows.py parses:
#   skipped NAMESPACE raw|af_packet
#   closing NAMESPACE PORT CLIENT CLOSED TOTAL   a server closed CLOSED of TOTAL connections right after accepting them
#   runs NAMESPACE PROGRAM                       a running program whose health checks may explain the failures
#   heard NAMESPACE KIND PROTOCOL PEER PORT LOCAL ICMP_SENDER|- COUNT
#   stray NAMESPACE PEER PEER_PORT LOCAL PORT COUNT   UDP datagrams arrived for a port without a socket
#
# PORT is the server's port. KIND, if PEER is the server:
#   refused     a SYN was answered with a reset
#   rejected    a SYN or DNS query was answered with ICMP "destination unreachable"
#   reset       an established connection was reset (PEER can also be the client, and PORT is then the client's)
#   silent      a SYN got no reply
#   working     a SYN was accepted
# KIND, if PEER is the client:
#   attempted   a SYN arrived, and was not seen to be served
#   unroutable  the same, and there is no route back to PEER
#   unserved    a SYN arrived for a port without a listener
#   ignored     a SYN for a listening port got no reply
#   unanswered  a SYN for another host, LOCAL, got no reply
import array
import os
import select
import socket
import struct
import sys
import time
from itertools import islice
from collections import Counter, defaultdict, namedtuple
from socket import AF_INET, AF_INET6, IPPROTO_ICMP, IPPROTO_ICMPV6, IPPROTO_IPV6, IPPROTO_TCP, IPPROTO_UDP, SOL_SOCKET

MAX_PACKETS = 20000
MAX_SOCKET_ROWS = 20000
MAX_FLOWS = 40
MAX_UNSERVED_FLOWS = 100
MAX_WORKING_FLOWS = 200
MAX_CLOSING_PORTS = 2
MAX_FALLBACK_SAMPLES = 50
MAX_ERROR_MESSAGE_BYTES = 200
MIN_EARLY_CLOSES = 3
MIN_UNANSWERED_ATTEMPTS = 3
MIN_EARLY_CLOSE_SHARE = 0.2
MIN_RETRANSMITTED_SHARE = 0.25
MAX_FALLBACK_SHARE = 0.2
EARLY_CLOSE_SECONDS = 1
EXTRA_CAPTURE_SECONDS = 2
FALLBACK_SECONDS = 0.05
RETRANSMIT_SECONDS = 0.9  # just below the initial retransmission timeout
FORWARDING_SECONDS = 0.5
REPLY_SECONDS = 2
HEALTH_CHECKERS = {"haproxy", "envoy", "traefik", "keepalived", "prometheus", "vmagent", "blackbox_export"}

SO_ATTACH_FILTER = 26
SO_TIMESTAMP = 29
IPV6_RECVPKTINFO = 49
ETH_P_ALL = 3
RECEIVE_BYTES = 128
STATE_ESTABLISHED = "01"
STATE_SYN_RECV = "03"
STATE_LISTEN = "0A"
DISCARD_PORT = 9
DNS_PORT = 53

FIN = 0x01
SYN = 0x02
RST = 0x04
ACK = 0x10
ECN_FLAGS = 0xC0
TCP_FLAGS_OFFSET = 13
TCP_BYTES_THROUGH_FLAGS = 14
TCP_HEADER_BYTES = 20
UDP_HEADER_BYTES = 8
DESTINATION_PORT = slice(2, 4)
ICMP_HEADER_BYTES = 8
ICMP_MIN_QUOTED_PAYLOAD = 8
ICMP_FRAGMENTATION_NEEDED = 4
ICMP_UNREACHABLE = {AF_INET: 3, AF_INET6: 1}
IP_HEADER_BYTES = {AF_INET: 20, AF_INET6: 40}
IP_PROTOCOL_OFFSET = {AF_INET: 9, AF_INET6: 6}
IP_LENGTH = {AF_INET: slice(2, 4), AF_INET6: slice(4, 6)}
IP_SOURCE = {AF_INET: slice(12, 16), AF_INET6: slice(8, 24)}
IP_DESTINATION = {AF_INET: slice(16, 20), AF_INET6: slice(24, 40)}

# Classic BPF has the registers A and X, and an operand k. A filter returns the number of bytes to keep.
LOAD_BYTE = 0x30  # A = packet[k]
LOAD_BYTE_AFTER_X = 0x50  # A = packet[X + k]
SET_X = 0x01
SET_X_TO_IPV4_HEADER_BYTES = 0xB1
COPY_X_TO_A = 0x87
ADD = 0x04
AND = 0x54
JUMP = 0x05
JUMP_IF_EQUAL = 0x15
JUMP_IF_ANY_BIT = 0x45
RETURN = 0x06
RETURN_A = 0x16

# The outcomes of an accepted connection.
SERVED = "served"
SHORT_REPLY = "short reply"
CLOSED_EARLY = "closed early"

# Addresses are text in a Flow, and bytes in a Connection.
Flow = namedtuple("Flow", "kind protocol peer port local icmp_sender")
Connection = namedtuple("Connection", "source source_port destination destination_port")


def tcp_flow(kind, peer, port, local):
    return Flow(kind, IPPROTO_TCP, peer, port, local, "-")


def bpf(opcode, k=0, if_true=0, if_false=0):
    """One packed instruction. A jump gives the number of instructions to skip."""
    return struct.pack("HBBI", opcode, if_true, if_false, k)


def attach_filter(sock, instructions):
    program = array.array("B", b"".join(instructions))
    address, _ = program.buffer_info()
    sock.setsockopt(SOL_SOCKET, SO_ATTACH_FILTER, struct.pack("HP", len(instructions), address))


def open_packet_socket():
    """A socket for TCP packets with SYN, FIN or RST in both directions, truncated after the flags."""
    sock = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ETH_P_ALL))
    attach_filter(
        sock,
        [
            bpf(LOAD_BYTE, 0),
            bpf(AND, 0xF0),  # the IP version
            # IPv4
            bpf(JUMP_IF_EQUAL, 4 << 4, if_false=4),  # to IPv6
            bpf(LOAD_BYTE, IP_PROTOCOL_OFFSET[AF_INET]),
            bpf(JUMP_IF_EQUAL, IPPROTO_TCP, if_false=11),  # to Drop
            bpf(SET_X_TO_IPV4_HEADER_BYTES),
            bpf(JUMP, 4),  # to TCP
            # IPv6
            bpf(JUMP_IF_EQUAL, 6 << 4, if_false=8),  # to Drop
            bpf(LOAD_BYTE, IP_PROTOCOL_OFFSET[AF_INET6]),
            bpf(JUMP_IF_EQUAL, IPPROTO_TCP, if_false=6),  # to Drop
            bpf(SET_X, IP_HEADER_BYTES[AF_INET6]),
            # TCP
            bpf(LOAD_BYTE_AFTER_X, TCP_FLAGS_OFFSET),
            bpf(JUMP_IF_ANY_BIT, FIN | SYN | RST, if_false=3),  # to Drop
            bpf(COPY_X_TO_A),
            bpf(ADD, TCP_BYTES_THROUGH_FLAGS),
            bpf(RETURN_A),
            # Drop
            bpf(RETURN, 0),
        ],
    )
    sock.setsockopt(SOL_SOCKET, SO_TIMESTAMP, 1)
    return sock


def open_raw_socket(family, protocol):
    """A socket for incoming ICMP messages, UDP headers, or TCP headers with SYN, FIN or RST."""
    sock = socket.socket(family, socket.SOCK_RAW, protocol)
    ip_bytes = IP_HEADER_BYTES[AF_INET] if family == AF_INET else 0  # IPv6 sockets get no IP header
    if protocol == IPPROTO_TCP:
        attach_filter(
            sock,
            [
                bpf(SET_X_TO_IPV4_HEADER_BYTES) if family == AF_INET else bpf(SET_X, 0),
                bpf(LOAD_BYTE_AFTER_X, TCP_FLAGS_OFFSET),
                bpf(JUMP_IF_ANY_BIT, FIN | SYN | RST, if_false=1),
                bpf(RETURN, ip_bytes + TCP_HEADER_BYTES),
                bpf(RETURN, 0),
            ],
        )
    elif protocol == IPPROTO_UDP:
        attach_filter(sock, [bpf(RETURN, ip_bytes + UDP_HEADER_BYTES)])
    if family == AF_INET6:
        sock.setsockopt(IPPROTO_IPV6, IPV6_RECVPKTINFO, 1)
    sock.setsockopt(SOL_SOCKET, SO_TIMESTAMP, 1)  # this program may read a packet much later
    return sock


def ip_header_bytes(family, packet):
    return (packet[0] & 0x0F) * 4 if family == AF_INET else IP_HEADER_BYTES[AF_INET6]


def format_address(packed):
    return socket.inet_ntop(AF_INET if len(packed) == 4 else AF_INET6, packed)


def format_target(target):
    client, server, port = target
    return format_address(client), format_address(server), port


def family_of(address):
    return AF_INET6 if ":" in address else AF_INET


def is_local(address):
    with socket.socket(family_of(address), socket.SOCK_DGRAM) as sock:
        try:
            sock.bind((address, 0))
        except OSError:
            return False
        return True


def has_route(local, peer):
    """Whether a route leads from `local` to `peer`. True if that cannot be tested."""
    if not is_local(local):
        return True
    with socket.socket(family_of(peer), socket.SOCK_DGRAM) as sock:
        sock.bind((local, 0))
        return sock.connect_ex((peer, DISCARD_PORT)) == 0  # connecting a UDP socket sends nothing


def parse_port(endpoint):
    """The port of a hexadecimal ADDRESS:PORT from /proc/net."""
    return int(endpoint[-4:], 16)


def parse_address(endpoint):
    """The address of such an endpoint, as text. The kernel prints 32-bit words in host byte order."""
    digits = endpoint.partition(":")[0]
    words = [struct.pack("I", int(digits[start : start + 8], 16)) for start in range(0, len(digits), 8)]
    return format_address(b"".join(words)).replace("::ffff:", "")


def read_tcp_table(path):
    """Yields the state, the local endpoint and the peer of each socket."""
    with open(path) as rows:
        next(rows)
        for row in rows:
            _, local, peer, state = row.split()[:4]
            yield state, local, peer


def list_listeners(paths=("/proc/self/net/tcp", "/proc/self/net/tcp6")):
    """The (address, port) of each TCP listener."""
    listeners = set()
    for path in filter(os.path.exists, paths):
        for state, local, _ in read_tcp_table(path):
            if state == STATE_LISTEN:
                listeners.add((parse_address(local), parse_port(local)))
            elif state != STATE_SYN_RECV:
                break  # listeners come first, mixed with half-open connections before Linux 4.4
    return listeners


def list_health_checkers():
    """The HEALTH_CHECKERS that are running."""
    names = set()
    for pid in filter(str.isdigit, os.listdir("/proc")):
        try:
            with open("/proc/%s/comm" % pid, errors="replace") as comm:
                name = comm.read()[:-1]
        except OSError:
            continue  # the process has exited
        if name in HEALTH_CHECKERS:
            names.add(name)
    return names


class Ports:
    """The ports in use when the capture starts, from the tables in /proc/net."""

    def __init__(self):
        self.listening = set()
        self.established = set()  # (local port, peer port), removed when the peer closes
        self.udp = set()

    def read_tcp(self, path):
        for state, local, peer in islice(read_tcp_table(path), MAX_SOCKET_ROWS):
            if state == STATE_LISTEN:
                self.listening.add(parse_port(local))
            elif state == STATE_ESTABLISHED:
                self.established.add((parse_port(local), parse_port(peer)))

    def read_udp(self, path):
        with open(path) as rows:
            for row in list(rows)[1:]:
                local = row.split()[1]
                self.udp.add(parse_port(local))


class InboundTracker:
    """Counts the packets of the raw sockets by flow. The add methods take a packet without its IP header."""

    def __init__(self, ports):
        self.ports = ports
        self.counts = Counter()  # by Flow
        self.failure_times = defaultdict(list)  # by Flow
        self.success_times = defaultdict(list)  # by server port
        self.client_ports = defaultdict(set)  # by (peer, port, local)
        self.working = set()  # of Flow
        self.strays = defaultdict(list)  # the peer port of each datagram, by (peer, local, closed port)

    def add_tcp(self, segment, peer, local, timestamp):
        if len(segment) < TCP_BYTES_THROUGH_FLAGS:
            return
        peer_port, local_port, sequence = struct.unpack_from("!HHI", segment)
        flags = segment[TCP_FLAGS_OFFSET] & (FIN | SYN | RST | ACK)
        if flags == SYN:
            self.counts[tcp_flow("attempted", peer, local_port, local)] += 1
            self.client_ports[peer, local_port, local].add(peer_port)  # some clients repeat a refused SYN
        elif flags == SYN | ACK:
            self.success_times[peer_port].append(timestamp)
            self.working.add(tcp_flow("working", peer, peer_port, local))
        elif flags == RST | ACK and sequence == 0:
            self.count_failure(tcp_flow("refused", peer, peer_port, local), timestamp)
        elif flags == RST and (local_port, peer_port) in self.ports.established:
            # The peer has lost the state of an open connection.
            self.counts[tcp_flow("reset", peer, peer_port, local)] += 1
        if not flags & SYN:
            self.ports.established.discard((local_port, peer_port))

    def add_udp(self, datagram, peer, local):
        if len(datagram) < DESTINATION_PORT.stop:
            return
        peer_port, port = struct.unpack_from("!HH", datagram)
        if port not in self.ports.udp:
            self.strays[peer, local, port].append(peer_port)

    def add_icmp(self, message, sender, local, timestamp):
        """Counts a "destination unreachable" that quotes a SYN or a DNS query."""
        family = family_of(local)
        quoted = message[ICMP_HEADER_BYTES:]
        if message[0] != ICMP_UNREACHABLE[family] or len(quoted) < IP_HEADER_BYTES[family] + ICMP_MIN_QUOTED_PAYLOAD:
            return
        if family == AF_INET and message[1] == ICMP_FRAGMENTATION_NEEDED:
            return
        protocol = quoted[IP_PROTOCOL_OFFSET[family]]
        payload = quoted[ip_header_bytes(family, quoted) :]
        port = int.from_bytes(payload[DESTINATION_PORT], "big")
        if protocol == IPPROTO_TCP:
            # The quote may end before the flags.
            is_attempt = len(payload) < TCP_BYTES_THROUGH_FLAGS or payload[TCP_FLAGS_OFFSET] in (SYN, SYN | ECN_FLAGS)
        else:
            is_attempt = protocol == IPPROTO_UDP and port == DNS_PORT
        if is_attempt:
            server = format_address(quoted[IP_DESTINATION[family]])
            self.count_failure(Flow("rejected", protocol, server, port, local, sender), timestamp)

    def count_failure(self, flow, timestamp):
        self.counts[flow] += 1
        self.failure_times[flow].append(timestamp)

    def has_fallback(self, flow):
        """Whether clients succeed right after failing, as when they try ::1 before 127.0.0.1, or several servers."""
        failures = self.failure_times.get(flow, [])[:MAX_FALLBACK_SAMPLES]
        fallbacks = 0
        for failure in failures:
            if any(0 <= success - failure < FALLBACK_SECONDS for success in self.success_times[flow.port]):
                fallbacks += 1
        return fallbacks > MAX_FALLBACK_SHARE * len(failures)


class ConnectionTracker:
    """Tracks how connections open and close, from the packet socket. A target is (client, server, server port)."""

    def __init__(self):
        self.incoming_syns = defaultdict(dict)  # target -> sequence number -> timestamps
        self.outgoing_syns = defaultdict(dict)  # target -> sequence number -> first timestamp
        self.outgoing_sequences = set()  # these identify a forwarded SYN, because NAT does not change them
        self.answered = set()  # of targets
        self.accepted = {}  # Connection from the server -> (first sequence number of its data, timestamp)
        self.outcomes = {}  # by Connection from the server

    def add_packet(self, packet, interface, direction, timestamp):
        """Takes a packet from its IP header through its TCP flags."""
        family = AF_INET6 if packet[0] >> 4 == 6 else AF_INET
        tcp_start = ip_header_bytes(family, packet)
        if len(packet) != tcp_start + TCP_BYTES_THROUGH_FLAGS:
            return  # it arrived before the filter was attached
        source = packet[IP_SOURCE[family]]
        destination = packet[IP_DESTINATION[family]]
        source_port, destination_port, sequence, data_offset, flags = struct.unpack_from("!HHI4xBB", packet, tcp_start)
        is_outgoing = direction == socket.PACKET_OUTGOING

        target = (source, destination, destination_port)
        if flags & (SYN | ACK) != SYN:
            self.answered.add((destination, source, source_port))  # a reply
            self.answered.add(target)  # or the end of a connection whose replies take another route
        elif is_outgoing:
            self.outgoing_sequences.add(sequence)
            self.outgoing_syns[target].setdefault(sequence, timestamp)
        elif direction == socket.PACKET_HOST and interface != "lo":
            self.incoming_syns[target].setdefault(sequence, []).append(timestamp)

        payload_bytes = int.from_bytes(packet[IP_LENGTH[family]], "big") - (data_offset >> 4) * 4
        if family == AF_INET:
            payload_bytes -= tcp_start  # only IPv4 includes its header in the length
        connection = Connection(source, source_port, destination, destination_port)
        self.update_outcome(connection, flags, sequence, payload_bytes, is_outgoing, timestamp)

    def update_outcome(self, connection, flags, sequence, payload_bytes, is_outgoing, timestamp):
        """CLOSED_EARLY means that the server closed first and at once, with no data or a short error and a reset."""
        if flags & SYN:
            if flags & ACK and is_outgoing:
                self.accepted.setdefault(connection, (sequence + 1, timestamp))
        elif is_outgoing and connection in self.accepted and connection not in self.outcomes:
            first_sequence, accepted_at = self.accepted[connection]
            sent_bytes = (sequence + payload_bytes - first_sequence) % 2**32
            if timestamp - accepted_at > EARLY_CLOSE_SECONDS or sent_bytes > MAX_ERROR_MESSAGE_BYTES:
                self.outcomes[connection] = SERVED
            elif sent_bytes:
                self.outcomes[connection] = SHORT_REPLY
            else:
                self.outcomes[connection] = CLOSED_EARLY
        else:
            # A client that closes first counts as served.
            client, client_port, server, server_port = connection
            self.outcomes.setdefault(Connection(server, server_port, client, client_port), SERVED)
        if flags & RST and self.outcomes.get(connection) == SHORT_REPLY:
            self.outcomes[connection] = CLOSED_EARLY

    def is_closed_early(self, connection):
        return self.outcomes.get(connection) == CLOSED_EARLY

    def has_early_close(self):
        return CLOSED_EARLY in self.outcomes.values()


class Capture:
    """One run: opens the sockets, passes their packets to the trackers, and prints the rows."""

    def __init__(self, namespace, symptoms):
        self.namespace = namespace
        self.symptoms = symptoms
        self.reports_rare = "rare" in symptoms
        self.reports_unanswered = self.reports_rare or "swallowed" in symptoms or "untracked" in symptoms
        self.ports = Ports()
        self.inbound = InboundTracker(self.ports)
        self.connections = ConnectionTracker()
        self.last_timestamp = None

    def run(self, seconds):
        self.receive_packets(seconds)
        self.subtract_served_attempts()
        self.print_closing_ports()
        if self.reports_unanswered:
            self.count_unanswered_syns()
        self.print_counted_flows()
        self.print_strays()
        if self.reports_rare:
            self.print_silent_servers()
        if self.inbound.client_ports:
            self.print_unserved_ports()
        for flow in sorted(self.inbound.working)[:MAX_WORKING_FLOWS]:
            self.print_flow(flow, 1)
        if self.connections.outgoing_syns or self.inbound.failure_times:
            for name in list_health_checkers():
                self.print_row("runs", name)

    def print_row(self, row_type, *fields):
        print(row_type, self.namespace, *fields, flush=True)

    def print_flow(self, flow, count):
        self.print_row("heard", flow.kind, flow.protocol, flow.peer, flow.port, flow.local, flow.icmp_sender, count)

    def open_sockets(self):
        """Returns the sockets that are needed and available, and reads the ports in use."""
        sockets = []
        for family, icmp, suffix in (AF_INET, IPPROTO_ICMP, ""), (AF_INET6, IPPROTO_ICMPV6, "6"):
            try:
                sockets += [open_raw_socket(family, IPPROTO_TCP), open_raw_socket(family, icmp)]
                self.ports.read_tcp("/proc/self/net/tcp" + suffix)
                if "closed" in self.symptoms:
                    self.ports.read_udp("/proc/self/net/udp" + suffix)
                    sockets.append(open_raw_socket(family, IPPROTO_UDP))
            except OSError:
                continue  # no IPv6, or not root
        if not sockets:
            if "errors" in self.symptoms or "untracked" in self.symptoms:
                self.print_row("skipped", "raw")
        elif self.ports.listening or self.reports_unanswered:
            if os.path.exists("/proc/self/net/packet"):  # otherwise the socket would load the af_packet module
                sockets.append(open_packet_socket())
            elif "untracked" in self.symptoms:
                self.print_row("skipped", "af_packet")
        return sockets

    def receive_packets(self, seconds):
        sockets = self.open_sockets()
        deadline = time.monotonic() + seconds
        for _ in range(MAX_PACKETS):
            ready = []
            remaining = deadline - time.monotonic()
            if sockets and remaining > 0:
                ready, _, _ = select.select(sockets, [], [], remaining)
            if ready:
                self.receive_packet(ready[0])
            elif len(sockets) > 1 and self.connections.has_early_close():
                # Extend the capture once, to distinguish a pattern from chance.
                sockets = [sock for sock in sockets if sock.family == socket.AF_PACKET]
                deadline += EXTRA_CAPTURE_SECONDS
            else:
                break

    def receive_packet(self, sock):
        """Reads one packet, and passes it to its tracker."""
        packet, ancillary, _, sender = sock.recvmsg(RECEIVE_BYTES, RECEIVE_BYTES)
        ancillary_by_level = {level: value for level, _, value in ancillary}
        seconds, microseconds = struct.unpack_from("ll", ancillary_by_level[SOL_SOCKET])
        timestamp = seconds + microseconds / 1e6
        self.last_timestamp = timestamp
        family = sock.family
        if family == socket.AF_PACKET:
            interface, _, direction = sender[:3]
            self.connections.add_packet(packet, interface, direction, timestamp)
            return
        peer = sender[0].partition("%")[0]  # without the IPv6 zone
        if family == AF_INET:
            local = format_address(packet[IP_DESTINATION[family]])
            packet = packet[ip_header_bytes(family, packet) :]
        else:
            local = format_address(ancillary_by_level[IPPROTO_IPV6][:16])  # in6_pktinfo starts with the address
        if sock.proto == IPPROTO_TCP:
            self.inbound.add_tcp(packet, peer, local, timestamp)
        elif sock.proto == IPPROTO_UDP:
            self.inbound.add_udp(packet, peer, local)
        else:
            self.inbound.add_icmp(packet, peer, local, timestamp)

    def subtract_served_attempts(self):
        """Needed because a proxy that resets its backend connections raises the same counters as a full server."""
        for connection in self.connections.accepted:
            if not self.connections.is_closed_early(connection):
                server, port, client, _ = connection
                self.inbound.counts[tcp_flow("attempted", format_address(client), port, format_address(server))] -= 1

    def print_closing_ports(self):
        """Prints the listening ports with the most early closes, each with its most affected client."""
        totals = Counter()
        early_closes = Counter()
        clients_by_port = defaultdict(Counter)
        for connection in self.connections.accepted:
            _, port, client, _ = connection
            totals[port] += 1
            if self.connections.is_closed_early(connection) and port in self.ports.listening:
                early_closes[port] += 1
                clients_by_port[port][client] += 1
        for port, count in early_closes.most_common(MAX_CLOSING_PORTS):
            if count >= MIN_EARLY_CLOSES and count / totals[port] >= MIN_EARLY_CLOSE_SHARE:
                client, _ = clients_by_port[port].most_common(1)[0]
                self.print_row("closing", port, format_address(client), count, totals[port])

    def has_failed(self, attempts):
        """Whether unanswered SYNs, given as timestamps by sequence number, prove a failure.

        A reply may be in transit, or bypass this host, unless the client retransmits or the SYN was never forwarded.
        """
        retransmitted = sum(times[-1] - times[0] > RETRANSMIT_SECONDS for times in attempts.values())
        if self.reports_rare and retransmitted:
            return True
        if len(attempts) < MIN_UNANSWERED_ATTEMPTS:
            return False
        if retransmitted / len(attempts) >= MIN_RETRANSMITTED_SHARE:
            return True
        first_arrival = min(times[0] for times in attempts.values())
        is_overdue = first_arrival < self.last_timestamp - FORWARDING_SECONDS
        return is_overdue and self.connections.outgoing_sequences.isdisjoint(attempts)

    def count_unanswered_syns(self):
        """Adds the incoming SYNs without a reply to the counted flows."""
        for target in set(self.connections.incoming_syns) - self.connections.answered:
            attempts = self.connections.incoming_syns[target]
            if not self.has_failed(attempts):
                continue
            client, server, port = format_target(target)
            if not is_local(server):
                self.inbound.counts[tcp_flow("unanswered", client, port, server)] = len(attempts)
            elif port in self.ports.listening:
                self.inbound.counts[tcp_flow("ignored", client, port, server)] = len(attempts)

    def print_counted_flows(self):
        for flow, count in self.inbound.counts.most_common(MAX_FLOWS):
            if flow.kind == "attempted" and not has_route(flow.local, flow.peer):
                flow = flow._replace(kind="unroutable")
            min_count = 1 if self.reports_rare and flow.kind != "attempted" else 2
            if count >= min_count and not self.inbound.has_fallback(flow):
                self.print_flow(flow, count)

    def print_strays(self):
        """Prints the closed UDP ports that got several datagrams. The lowest come first, because servers use those."""
        rows = sorted((port, peer, local, ports) for (peer, local, port), ports in self.inbound.strays.items())
        for port, peer, local, peer_ports in [row for row in rows if len(row[3]) > 1][:MAX_FLOWS]:
            self.print_row("stray", peer, max(peer_ports), local, port, len(peer_ports))

    def print_silent_servers(self):
        """Prints the SYNs of local clients without a reply. An attempt that has just begun proves nothing."""
        targets = set(self.connections.outgoing_syns) - self.connections.answered
        for target in list(targets)[:MAX_FLOWS]:
            client, server, port = format_target(target)
            attempts = self.connections.outgoing_syns[target]
            overdue = sum(time.time() - sent_at > REPLY_SECONDS for sent_at in attempts.values())
            if overdue and is_local(client):
                self.print_flow(tcp_flow("silent", server, port, client), overdue)

    def print_unserved_ports(self):
        """Prints the incoming SYNs for which there is no listener, most attempts first."""
        # A server may just have started or stopped, so read the listeners again and add those that accepted a client.
        accepting = {(format_address(server), port) for server, port, _, _ in self.connections.accepted}
        listeners = list_listeners() | accepting
        accepting_families = {(family_of(server), port) for server, port in accepting}
        rows = []
        for (peer, port, local), client_ports in self.inbound.client_ports.items():
            is_ipv4 = family_of(local) == AF_INET
            other_family = AF_INET6 if is_ipv4 else AF_INET
            if (other_family, port) in accepting_families:
                continue  # a client that tries both families is served after its refusal
            addresses = (local, "::", "0.0.0.0") if is_ipv4 else (local, "::")
            if not any((address, port) in listeners for address in addresses):
                rows.append((tcp_flow("unserved", peer, port, local), len(client_ports)))
        rows.sort(key=lambda row: row[1], reverse=True)
        for flow, count in rows[:MAX_UNSERVED_FLOWS]:
            self.print_flow(flow, count)


if __name__ == "__main__":
    Capture(namespace=sys.argv[1], symptoms=sys.argv[2]).run(seconds=int(sys.argv[3]))
