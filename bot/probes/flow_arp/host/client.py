# Sends one request for an address, and prints the MAC address in each reply.
#
# The ARP request is a probe (RFC 5227): it has no sender address, so no other machine learns anything from it, and
# Linux does not answer it by proxy. The IPv6 request does have one, because replies to a DAD probe go to all nodes.
#
# Arguments: ADDRESS INTERFACE WAIT_SECONDS MAX_REPLIES
# Output:    "sent" and then "reply MAC" for each reply; "no link" without Ethernet; or "no tool" without privileges
# In the functions, `target` (the IP address) and `mac` are bytes.

import fcntl, select, socket, struct, sys, time

ETH_P_IP = 0x0800
ETH_P_ARP = 0x0806
ARPHRD_ETHER = 1
SIOCGIFHWADDR = 0x8927
IFNAMSIZ = 16
BROADCAST_MAC = b"\xff" * 6
UNSPECIFIED_MAC = bytes(6)
UNSPECIFIED_IP = bytes(4)
ARP_HEADER = struct.pack("!HHBB", ARPHRD_ETHER, ETH_P_IP, 6, 4)  # the address types and their lengths
ARP_REQUEST = ARP_HEADER + b"\0\1"
ARP_REPLY = ARP_HEADER + b"\0\2"
SOLICITATION = 135
ADVERTISEMENT = 136
ADVERTISEMENT_BYTES = 32
OVERRIDE_FLAG = 0x20
NDP_HOP_LIMIT = 255
SOURCE_MAC_OPTION = b"\1\1"
TARGET_MAC_OPTION = b"\2\1"
GRACE_SECONDS = 1


def read_own_mac(interface):
    """The MAC address of the interface, or None if it is not Ethernet."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as sock:
        ifreq = fcntl.ioctl(sock, SIOCGIFHWADDR, struct.pack("40s", interface.encode("utf-8", "surrogateescape")))
    hardware_type, mac = struct.unpack_from("H6s", ifreq, IFNAMSIZ)
    return mac if hardware_type == ARPHRD_ETHER else None


def send_arp(target, interface, mac):
    """Broadcasts an ARP probe. Returns the socket that receives the replies."""
    sock = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, 0)
    sock.bind((interface, ETH_P_ARP))
    request = ARP_REQUEST + mac + UNSPECIFIED_IP + UNSPECIFIED_MAC + target
    sock.sendto(request, (interface, ETH_P_ARP, 0, 0, BROADCAST_MAC))
    return sock


def read_arp(packet, target):
    """The MAC address in a reply to the probe, or None for any other packet."""
    sender_mac = packet[8:14]
    sender_ip = packet[14:18]
    recipient_ip = packet[24:28]
    if packet.startswith(ARP_REPLY) and sender_ip == target and recipient_ip == UNSPECIFIED_IP:
        return sender_mac
    return None


def send_solicitation(target, interface, mac):
    """Sends a neighbor solicitation. Returns the socket that receives the replies."""
    sock = socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6)
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, interface.encode("utf-8", "surrogateescape"))
    sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, NDP_HOP_LIMIT)
    sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_LOOP, 0)
    solicited_node_group = "ff02::1:ff%02x:%02x%02x" % tuple(target[13:])
    request = struct.pack("!B7x", SOLICITATION) + target + SOURCE_MAC_OPTION + mac
    sock.sendto(request, (solicited_node_group, 0, 0, socket.if_nametoindex(interface)))
    return sock


def read_advertisement(packet, target):
    """The MAC address in a neighbor advertisement from the owner of `target`, or None for any other packet."""
    if len(packet) < ADVERTISEMENT_BYTES:
        return None
    icmp_type, flags, address, option, mac = struct.unpack_from("!B3xB3x16s2s6s", packet)
    if icmp_type != ADVERTISEMENT or address != target or option != TARGET_MAC_OPTION:
        return None
    is_from_owner = flags & OVERRIDE_FLAG  # a proxy does not set the override flag
    return mac if is_from_owner else None


def resolve(address, interface, seconds, max_replies):
    """Sends the request and collects replies for `seconds`. Returns the output lines."""
    mac = read_own_mac(interface)
    if mac is None:
        return ["no link"]
    if ":" in address:
        family = socket.AF_INET6
        send = send_solicitation
        read = read_advertisement
    else:
        family = socket.AF_INET
        send = send_arp
        read = read_arp
    target = socket.inet_pton(family, address.partition("%")[0])
    replies = []
    with send(target, interface, mac) as sock:
        deadline = time.monotonic() + seconds
        # Replies that are already queued count even if this process was not scheduled in time.
        while len(replies) < max_replies and time.monotonic() < deadline + GRACE_SECONDS:
            readable, _, _ = select.select([sock], [], [], max(0, deadline - time.monotonic()))
            if not readable:
                break
            sender = read(sock.recv(128), target)
            if sender:
                replies.append("reply " + ":".join("%02x" % byte for byte in sender))
    return ["sent", *replies]


try:
    print("\n".join(resolve(sys.argv[1], sys.argv[2], float(sys.argv[3]), int(sys.argv[4]))))
except PermissionError:
    print("no tool")
