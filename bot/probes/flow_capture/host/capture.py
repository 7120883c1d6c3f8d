# Prints the headers of the packets that match a BPF filter, in the current network namespace.
#
# Arguments: PID MAX_SECONDS IDLE_SECONDS MAX_PACKETS FILTER NARROW_FILTER
#            PID only labels the output. NARROW_FILTER applies after half of MAX_PACKETS, so that a busy connection
#            leaves room for the packets that open, close or reject one.
# Output:    packet PID TIME PACKET_TYPE ETHERTYPE HARDWARE_TYPE MAC HEADERS INTERFACE
#            end PID STARTED NARROWED ENDED DROPPED_PACKETS
#            refused PID REASON   if the socket cannot be opened
# Times are in nanoseconds since 1970.

import array, select, socket, struct, sys, time

AF_PACKET = 17
ETH_P_ALL = 3
SO_ATTACH_FILTER = 26
SO_TIMESTAMPNS = 35
SOL_PACKET = 263
PACKET_STATISTICS = 6
MAX_HEADER_BYTES = 256
MAX_ANCILLARY_BYTES = 64


def time_ns():
    return int(time.time() * 1e9)


def attach_filter(sock, text):
    """Replaces the filter of the socket. `text` has four numbers per BPF instruction."""
    numbers = [int(word) for word in text.split()]
    instruction_count = len(numbers) // 4
    instructions = array.array("B", struct.pack("HBBI" * instruction_count, *numbers))
    pointer, _ = instructions.buffer_info()
    sock.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, struct.pack("HP", instruction_count, pointer))


def discard_queued_packets(sock):
    while True:
        try:
            sock.recv(1)
        except BlockingIOError:
            return


def read_packet(sock):
    """The fields of the next "packet" line, from TIME on."""
    headers, ancillary, _, link_address = sock.recvmsg(MAX_HEADER_BYTES, MAX_ANCILLARY_BYTES)
    interface, ethertype, packet_type, hardware_type, mac = link_address
    _, _, timespec = ancillary[0]
    seconds, nanoseconds = struct.unpack("ll", timespec)
    timestamp = seconds * 10**9 + nanoseconds
    return timestamp, packet_type, ethertype, hardware_type, mac.hex() or "-", headers.hex(), interface


def read_dropped_count(sock):
    _, dropped = struct.unpack("II", sock.getsockopt(SOL_PACKET, PACKET_STATISTICS, 8))
    return dropped


def capture(sock, pid, max_seconds, idle_seconds, max_packets, narrow_filter):
    """Prints packets until a limit is reached, and then the "end" line. The idle limit starts with the first packet."""
    started_ns = time_ns()
    narrowed_ns = None
    final_deadline = time.monotonic() + max_seconds
    deadline = final_deadline
    for packet_number in range(1, max_packets + 1):
        readable, _, _ = select.select([sock], [], [], max(0, deadline - time.monotonic()))
        if not readable:
            break
        print("packet", pid, *read_packet(sock), flush=True)
        if packet_number == max_packets // 2:
            attach_filter(sock, narrow_filter)
            narrowed_ns = time_ns()
        deadline = min(final_deadline, time.monotonic() + idle_seconds)
    ended_ns = time_ns()
    print("end", pid, started_ns, narrowed_ns or ended_ns, ended_ns, read_dropped_count(sock), flush=True)


def main():
    pid, max_seconds, idle_seconds, max_packets = map(int, sys.argv[1:5])
    initial_filter, narrow_filter = sys.argv[5:7]
    try:
        # SOCK_DGRAM omits the link header. ETH_P_ALL captures all protocols, in both directions.
        sock = socket.socket(AF_PACKET, socket.SOCK_DGRAM, socket.htons(ETH_P_ALL))
    except OSError as error:
        print("refused", pid, error.strerror)
        return
    attach_filter(sock, initial_filter)
    sock.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMPNS, 1)
    sock.setblocking(False)
    discard_queued_packets(sock)  # they arrived before there was a filter
    capture(sock, pid, max_seconds, idle_seconds, max_packets, narrow_filter)


main()
