# Makes connection attempts in batches, and prints the outcome of each. It is appended to host/ping.py,
# and uses that file's imports, constants and functions.
#
# Arguments: ADDRESS PORT tcp|udp COUNT BATCH_SIZE TIMEOUT_SECONDS TEST_LARGE_PACKETS HANDSHAKE_ONLY (both 0 or 1)
# Output:    try NUMBER OUTCOME MILLISECONDS ICMP_SENDER SOURCE_PORT [DETAIL]
#            large BYTES RESULT   if full-size packets were tested
#            learned MTU          if that test lowered the kernel's path MTU
# `Attempt` in ../__init__.py explains the outcomes. DETAIL is its `wait` or `closed_by`, or "-".
# ruff: noqa: F821
import fcntl, sys

SIOCOUTQ = 0x5411
SO_EE_ORIGIN_ICMP = 2
SO_EE_ORIGIN_ICMP6 = 3
TCP_HEADER_BYTES = 20
TCP_TIMESTAMP_BYTES = 12
TCP_INFO_BYTES = 104
TCPI_OPTIONS_OFFSET = 5
TCPI_RTT_OFFSET = 68
TCPI_TOTAL_RETRANS_OFFSET = 100
TCPI_OPT_TIMESTAMPS = 1

NORMAL_BATCH_SIZE = 2  # a larger batch is a burst, in which only the packets matter
BATCH_INTERVAL_SECONDS = 1
BURST_WAIT_SECONDS = 0.3
ARP_WAIT_SECONDS = 3.4
SYN_RETRY_WAIT_SECONDS = 1.3
REPLY_WAIT_SECONDS = 2
IDLE_WAIT_SECONDS = 0.2

GREETING_PORTS = {21, 22, 25, 110, 143, 587, 3306}  # the server sends first
HTTP_REQUEST = b"HEAD / HTTP/1.0\r\nX-Path: %s\r\n\r\n"  # %s is the padding
REQUESTS = {80: HTTP_REQUEST, 8080: HTTP_REQUEST, 6379: b"PING\r\n"}
DNS_PORT = 53
DNS_QUERY = b"nd\1\0\0\1\0\0\0\0\0\0\0\0\2\0\1"  # for the NS records of the root zone
SUCCESSFUL_OUTCOMES = {"answered", "connected", "closed", "sent"}
ERROR_OUTCOMES = {
    errno.ECONNREFUSED: "refused",
    errno.ENETUNREACH: "unreachable",
    errno.EHOSTUNREACH: "unreachable",
    errno.ETIMEDOUT: "silent",
    errno.EADDRNOTAVAIL: "no-port",
    errno.EPERM: "forbidden",
    errno.EACCES: "forbidden",
    errno.ECONNRESET: "closed",
    errno.EPIPE: "closed",
}

address = sys.argv[1]
port = int(sys.argv[2])
is_udp = sys.argv[3] == "udp"
count, batch_size, timeout, test_large_packets, handshake_only = map(int, sys.argv[4:])
expects_reply = port in REQUESTS or port in GREETING_PORTS
can_pad_request = REQUESTS.get(port) == HTTP_REQUEST


def describe_error(code):
    """The outcome for an errno, or else its name."""
    return ERROR_OUTCOMES.get(code, errno.errorcode.get(code, "?"))


def to_milliseconds(seconds):
    return round(seconds * 1000, 1)


def read_icmp_sender(sock):
    """The address that sent the queued ICMP error, or "-"."""
    try:
        _, ancillary, _, _ = sock.recvmsg(512, 512, socket.MSG_ERRQUEUE)
    except OSError:
        return "-"
    # Each item is a 16-byte sock_extended_err with its origin in byte 4, and then the sockaddr of the sender.
    for _, _, data in ancillary:
        if len(data) >= 24 and data[4] == SO_EE_ORIGIN_ICMP:
            return socket.inet_ntoa(data[20:24])
        if len(data) >= 40 and data[4] == SO_EE_ORIGIN_ICMP6:
            return socket.inet_ntop(socket.AF_INET6, data[24:40])
    return "-"


def read_unacknowledged_bytes(sock):
    return struct.unpack("i", fcntl.ioctl(sock, SIOCOUTQ, bytes(4)))[0]


def read_packet_size(sock, tcp_info):
    """The size of the largest packet that the connection sends, with its headers."""
    size = sock.getsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG) + TCP_HEADER_BYTES + ip_header_bytes(address)
    if tcp_info[TCPI_OPTIONS_OFFSET] & TCPI_OPT_TIMESTAMPS:
        size += TCP_TIMESTAMP_BYTES
    return size


def estimate_handshake_seconds(tcp_info, elapsed):
    """Prefers the RTT from the kernel to `elapsed`, because a busy host may schedule this process late."""
    if len(tcp_info) != TCP_INFO_BYTES:
        return elapsed
    rtt = struct.unpack_from("I", tcp_info, TCPI_RTT_OFFSET)[0] / 1e6
    retransmissions = struct.unpack_from("I", tcp_info, TCPI_TOTAL_RETRANS_OFFSET)[0]
    if rtt and not retransmissions:
        return min(elapsed, rtt)
    return elapsed


def wait_until_ready(attempts, seconds):
    """The attempts that have data, an error or a completed handshake, after waiting up to `seconds` for one."""
    receiving = [attempt for attempt in attempts if not attempt.is_connecting()]
    connecting = [attempt for attempt in attempts if attempt.is_connecting()]
    readable, writable, _ = select.select(receiving, connecting, [], seconds)
    return readable + writable


class Attempt:
    """One non-blocking socket and its timing. It can be passed to `select`."""

    def __init__(self, number):
        self.number = number
        self.socket = create_socket(address, socket.SOCK_DGRAM if is_udp else socket.SOCK_STREAM)
        self.started_at = time.monotonic()
        self.deadline = self.started_at + timeout
        self.handshake_seconds = None
        self.requested_at = None
        self.is_padded = False

    def fileno(self):
        return self.socket.fileno()

    def is_connecting(self):
        return not is_udp and self.handshake_seconds is None

    def duration(self, now):
        """The seconds to report: those of the handshake if it completed, or else those since the start."""
        if self.handshake_seconds is None:
            return now - self.started_at
        return self.handshake_seconds

    def connect(self):
        """Sends the SYN or the datagram. Returns an errno, or 0."""
        try:
            code = self.socket.connect_ex((address, port))
            if is_udp and not code:
                self.socket.send(DNS_QUERY if port == DNS_PORT else b"\n")
        except OSError as error:
            return error.errno
        return code

    def request_reply(self, padding_bytes=0):
        """Sends the request for this port, if there is one, and sets the deadline for a reply or a close."""
        self.is_padded = padding_bytes > 0
        if port in REQUESTS:
            try:
                self.socket.send(REQUESTS[port].replace(b"%s", b"-" * padding_bytes))
            except OSError:
                pass  # the connection is closed, which the next `select` reports
        self.requested_at = time.monotonic()
        self.deadline = self.requested_at + (REPLY_WAIT_SECONDS if expects_reply else IDLE_WAIT_SECONDS)

    def has_data(self):
        """Whether a reply is waiting. A server that closes without reading the whole request resets after it."""
        try:
            return bool(self.socket.recv(1, socket.MSG_PEEK))
        except OSError:
            return False

    def receive(self):
        """Reads from the socket once it is readable. Returns the outcome and its detail."""
        try:
            data = self.socket.recv(64)
        except OSError as error:
            if is_udp:
                return ERROR_OUTCOMES.get(error.errno, "closed"), "-"
            return "closed", "-"
        if is_udp:
            return "answered", "-"
        if data:
            return "answered", to_milliseconds(time.monotonic() - self.requested_at)
        if port in REQUESTS and not read_unacknowledged_bytes(self.socket):
            return "closed", "declined"
        return "closed", "fin"


class Client:
    """Runs all attempts in one `select` loop."""

    def __init__(self):
        self.started_at = time.monotonic()
        self.next_batch_at = self.started_at
        self.started_count = 0
        self.pending = []
        self.reserved = None  # the attempt whose request waits for the large-packet test
        self.packet_size = 0  # 0 until a connection is established
        self.fastest_handshake = 1.0
        self.any_answered = False
        self.all_succeeded = True
        self.large_request_lost = False

    def run(self):
        """Returns when every attempt is reported or reserved."""
        while self.pending or self.started_count < count:
            if self.is_batch_due():
                self.start_batch()
            if not self.pending and (self.all_succeeded or self.started_count == count):
                continue  # there is nothing to wait for
            ready = wait_until_ready(self.pending, self.seconds_to_wait())
            now = time.monotonic()
            for attempt in ready:
                self.handle_ready(attempt, now)
            overdue = [attempt for attempt in self.pending if self.expires_at(attempt) <= now]
            just_ready = wait_until_ready(overdue, 0)  # a reply may have arrived since the last `select`
            for attempt in overdue:
                if attempt not in just_ready:
                    self.handle_timeout(attempt, now)

    def is_batch_due(self):
        """A batch starts after an interval, or as soon as all earlier attempts have succeeded."""
        if self.started_count >= count:
            return False
        if self.all_succeeded and not self.pending:
            return True
        return time.monotonic() >= self.next_batch_at

    def start_batch(self):
        self.next_batch_at = time.monotonic() + BATCH_INTERVAL_SECONDS
        for _ in range(min(batch_size, count - self.started_count)):
            self.start(Attempt(self.started_count))
            self.started_count += 1

    def start(self, attempt):
        code = attempt.connect()
        if code in (0, errno.EINPROGRESS):
            self.pending.append(attempt)
        else:
            self.report(attempt, describe_error(code), 0.0, "-")
            attempt.socket.close()

    def seconds_to_wait(self):
        """The time until the next timeout or batch."""
        times = [self.expires_at(attempt) for attempt in self.pending]
        if self.started_count < count:
            times.append(self.next_batch_at)
        return max(0, min(times) - time.monotonic())

    def expires_at(self, attempt):
        """While nothing gets through, an attempt waits only for the first ARP timeout, or one retransmitted SYN."""
        if self.any_answered or self.packet_size:
            return attempt.deadline
        if batch_size > NORMAL_BATCH_SIZE:
            early_deadline = attempt.started_at + BURST_WAIT_SECONDS
        else:
            early_deadline = max(self.started_at + ARP_WAIT_SECONDS, attempt.started_at + SYN_RETRY_WAIT_SECONDS)
        return min(attempt.deadline, early_deadline)

    def handle_ready(self, attempt, now):
        seconds = attempt.duration(now)
        code = attempt.socket.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
        if code and not (describe_error(code) == "closed" and attempt.has_data()):
            self.finish(attempt, describe_error(code), seconds, sender=read_icmp_sender(attempt.socket))
        elif attempt.is_connecting():
            self.handle_established(attempt, seconds)
        else:
            outcome, detail = attempt.receive()
            self.finish(attempt, outcome, seconds, detail=detail)

    def handle_established(self, attempt, elapsed):
        tcp_info = attempt.socket.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, TCP_INFO_BYTES)
        attempt.handshake_seconds = estimate_handshake_seconds(tcp_info, elapsed)
        self.packet_size = max(self.packet_size, read_packet_size(attempt.socket, tcp_info))
        self.fastest_handshake = min(self.fastest_handshake, attempt.handshake_seconds)
        if handshake_only:
            self.finish(attempt, "connected", attempt.handshake_seconds)
        elif test_large_packets and can_pad_request and attempt.number == count - 1 and not self.reserved:
            self.pending.remove(attempt)
            self.reserved = attempt
        else:
            attempt.request_reply()

    def handle_timeout(self, attempt, now):
        if is_udp:
            outcome = "sent"
        elif attempt.is_connecting():
            outcome = "silent"
        elif self.large_request_lost or read_unacknowledged_bytes(attempt.socket) > self.packet_size:
            self.large_request_lost = True
            outcome = "connected"  # not "mute", because the server never received the request
        elif expects_reply:
            outcome = "mute"
        else:
            outcome = "connected"
        self.finish(attempt, outcome, attempt.duration(now))

    def finish(self, attempt, outcome, seconds, sender="-", detail="-"):
        """Reports a pending attempt and closes its socket."""
        self.pending.remove(attempt)
        if attempt.is_padded and outcome in ("closed", "mute"):  # the padding may be why, so repeat it without
            self.start(Attempt(attempt.number))
        else:
            self.report(attempt, outcome, seconds, sender, detail)
        if not is_udp:  # a reset leaves no socket in TIME_WAIT
            attempt.socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        attempt.socket.close()

    def report(self, attempt, outcome, seconds, sender, *detail):
        """Records the outcome and prints the "try" line."""
        if outcome not in SUCCESSFUL_OUTCOMES:
            self.all_succeeded = False
        if outcome == "answered":
            self.any_answered = True
        source_port = attempt.socket.getsockname()[1]
        print("try", attempt.number, outcome, to_milliseconds(seconds), sender, source_port, *detail, flush=True)

    def send_large_packets(self):
        """Sends full-size pings and the reserved request. Prints the "large" and "learned" lines."""
        mtu_before = read_path_mtu(address)
        ping_timeout = min(1, 0.1 + 3 * self.fastest_handshake)
        result = ping_full_size(address, self.packet_size, ping_timeout)
        if self.reserved:
            # The request fills a packet, unless the resulting ICMP error would make the kernel cache the MTU.
            padding_bytes = 0 if result == "too-big" else self.packet_size
            self.pending.append(self.reserved)
            self.reserved.request_reply(padding_bytes)
            self.run()
        if self.large_request_lost:
            result = "swallowed"
        print("large", self.packet_size, result)
        mtu_after = read_path_mtu(address)
        if mtu_after < mtu_before:
            print("learned", mtu_after)


client = Client()
client.run()
if test_large_packets and client.packet_size:
    client.send_large_packets()
