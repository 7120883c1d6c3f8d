# Tests with pings whether full-size packets arrive. host/connect.py is appended to this file.
#
# An ICMP error about the MTU makes the kernel remember it for ten minutes, and advertise a smaller MSS. That would hide
# a black hole on the return path, so these sockets tell the kernel to ignore such errors.
#
# Sizes are in bytes and include the IP header. Timeouts are in seconds.

import errno, os, select, socket, struct, time

IP_MTU_DISCOVER = 10
IP_RECVERR = 11
IP_MTU = 14
IPV6_MTU_DISCOVER = 23
IPV6_MTU = 24
IPV6_RECVERR = 25
PMTUDISC_WANT = 1
PMTUDISC_PROBE = 3
PMTUDISC_INTERFACE = 4

IPV4_HEADER_BYTES = 20
IPV4_VERSION_AND_IHL = 0x45
IPV4_DONT_FRAGMENT = 0x4000
IPV6_HEADER_BYTES = 40
IPV6_VERSION = 6 << 28
TTL = 64
ICMP_HEADER_BYTES = 8
ICMP_ECHO_REPLY = 0
ICMP_ECHO_REQUEST = 8
ICMPV6_PACKET_TOO_BIG = 2
ICMPV6_ECHO_REQUEST = 128
ICMPV6_ECHO_REPLY = 129

SMALL_PING_BYTES = 84
PING_ROUNDS = 3
GRACE_SECONDS = 1
DISCARD_PORT = 9


def is_ipv6(address):
    return ":" in address


def ip_header_bytes(address):
    return IPV6_HEADER_BYTES if is_ipv6(address) else IPV4_HEADER_BYTES


def pack_ipv6(address):
    """The 16 bytes of an address, without its zone."""
    return socket.inet_pton(socket.AF_INET6, address.partition("%")[0])


def create_socket(address, kind, protocol=0):
    """A non-blocking socket in the family of `address` that queues ICMP errors."""
    if is_ipv6(address):
        sock = socket.socket(socket.AF_INET6, kind, protocol)
        sock.setsockopt(socket.IPPROTO_IPV6, IPV6_RECVERR, 1)
    else:
        sock = socket.socket(socket.AF_INET, kind, protocol)
        sock.setsockopt(socket.IPPROTO_IP, IP_RECVERR, 1)
    sock.setblocking(False)
    return sock


def connect_socket(address, kind, protocol, discovery_mode):
    """A datagram or raw socket that is connected to `address`, with a PMTUDISC mode."""
    sock = create_socket(address, kind, protocol)
    if is_ipv6(address):
        sock.setsockopt(socket.IPPROTO_IPV6, IPV6_MTU_DISCOVER, discovery_mode)
    else:
        sock.setsockopt(socket.IPPROTO_IP, IP_MTU_DISCOVER, discovery_mode)
    sock.connect((address, 0 if protocol else DISCARD_PORT))
    return sock


def includes_ip_header(sock):
    """Whether the packets of this ping socket begin with an IP header."""
    is_raw = sock.type & socket.SOCK_RAW == socket.SOCK_RAW  # before Python 3.7, the type includes SOCK_NONBLOCK
    return is_raw and sock.family == socket.AF_INET


def wait_readable(sock, deadline):
    """Whether a packet arrives by `deadline`. Queued packets count a little longer, in case this process ran late."""
    remaining = deadline - time.monotonic()
    if remaining <= -GRACE_SECONDS:
        return False
    readable, _, _ = select.select([sock], [], [], max(0, remaining))
    return bool(readable)


def read_path_mtu(address):
    """The MTU that the kernel assumes now. This sends nothing."""
    with connect_socket(address, socket.SOCK_DGRAM, 0, PMTUDISC_WANT) as sock:
        if is_ipv6(address):
            return sock.getsockopt(socket.IPPROTO_IPV6, IPV6_MTU)
        return sock.getsockopt(socket.IPPROTO_IP, IP_MTU)


def is_too_big_for_ipv6(address, size, timeout):
    """Whether a packet of `size` causes a Packet Too Big error. False without raw sockets.

    The kernel caches the MTU from every error about a ping or a packet of a socket, so this packet has no protocol.
    """
    try:
        listener = socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6)
    except PermissionError:
        return False
    destination = pack_ipv6(address)
    with listener, connect_socket(address, socket.SOCK_RAW, socket.IPPROTO_RAW, PMTUDISC_INTERFACE) as sock:
        source = pack_ipv6(sock.getsockname()[0])
        payload = bytes(size - IPV6_HEADER_BYTES)
        header = struct.pack("!IHBB", IPV6_VERSION, len(payload), socket.IPPROTO_NONE, TTL) + source + destination
        sock.send(header + payload)
        deadline = time.monotonic() + timeout
        while wait_readable(listener, deadline):
            message = listener.recv(ICMP_HEADER_BYTES + IPV6_HEADER_BYTES)
            quoted_destination = message[32:]  # an error quotes the header of the packet
            if quoted_destination == destination:
                return message[0] == ICMPV6_PACKET_TOO_BIG
    return False


def open_ping_socket(address):
    """A raw ICMP socket, or else an unprivileged one."""
    protocol = socket.IPPROTO_ICMPV6 if is_ipv6(address) else socket.IPPROTO_ICMP
    try:
        sock = connect_socket(address, socket.SOCK_RAW, protocol, PMTUDISC_INTERFACE)
    except PermissionError:
        return connect_socket(address, socket.SOCK_DGRAM, protocol, PMTUDISC_PROBE)
    if not is_ipv6(address):  # in this mode, only a header of our own has the DF flag
        sock.setsockopt(socket.IPPROTO_IP, socket.IP_HDRINCL, 1)
    return sock


def build_ping(sock, address, size):
    """An echo request to send on `sock`. Its sequence number is its size."""
    icmp_type = ICMPV6_ECHO_REQUEST if is_ipv6(address) else ICMP_ECHO_REQUEST
    type_and_code = icmp_type << 8
    identifier = os.getpid() & 0xFFFF
    checksum = 0xFFFF - (type_and_code + identifier + size) % 0xFFFF  # the payload is zeros, and adds nothing
    payload = bytes(size - ip_header_bytes(address) - ICMP_HEADER_BYTES)
    ping = struct.pack("!4H", type_and_code, checksum, identifier, size) + payload
    if not includes_ip_header(sock):
        return ping
    # The TOS is zero. The kernel fills in the other gaps: ID, checksum and source address.
    header = struct.pack("!BxH2xHBB6x", IPV4_VERSION_AND_IHL, size, IPV4_DONT_FRAGMENT, TTL, socket.IPPROTO_ICMP)
    return header + socket.inet_aton(address) + ping


def read_reply(sock):
    """The sequence number of an echo reply, or None. Raises OSError if the packet was too big."""
    try:
        data = sock.recv(65536)
    except BlockingIOError:
        return None
    except OSError as error:
        if error.errno == errno.EMSGSIZE:
            raise
        sock.recvmsg(512, 512, socket.MSG_ERRQUEUE)  # the socket stays readable until the error is collected
        return None
    if includes_ip_header(sock):
        header_bytes = (data[0] & 0x0F) * 4
        data = data[header_bytes:]
    if len(data) < ICMP_HEADER_BYTES:
        return None
    icmp_type, sequence = struct.unpack_from("!B5xH", data)
    return sequence if icmp_type in (ICMP_ECHO_REPLY, ICMPV6_ECHO_REPLY) else None


def ping_full_size(address, size, timeout):
    """Returns "passed", "too-big" if an ICMP error says so, "lost" if only small pings return, or else "-"."""
    answered_sizes = set()
    try:
        if is_ipv6(address) and is_too_big_for_ipv6(address, size, timeout):
            return "too-big"
        with open_ping_socket(address) as sock:
            for _ in range(PING_ROUNDS):
                for ping_size in sorted({SMALL_PING_BYTES, size} - answered_sizes):
                    sock.send(build_ping(sock, address, ping_size))
                deadline = time.monotonic() + timeout
                while wait_readable(sock, deadline):
                    answered_sizes.add(read_reply(sock))
                    if size in answered_sizes:
                        return "passed"
    except OSError as error:
        return "too-big" if error.errno == errno.EMSGSIZE else "-"
    return "lost" if SMALL_PING_BYTES in answered_sizes else "-"
