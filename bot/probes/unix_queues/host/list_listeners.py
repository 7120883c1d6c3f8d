# Prints "INODE WAITING LIMIT" for each listening unix socket, from unix_diag (see sock_diag(7)). It asks for no names.
import socket, struct

NETLINK_SOCK_DIAG = 4
SOCK_DIAG_BY_FAMILY = 20
DUMP_REQUEST = 0x301  # NLM_F_DUMP | NLM_F_REQUEST
NLMSG_HDRLEN = 16
TCP_LISTEN = 10
UDIAG_SHOW_RQLEN = 16
UNIX_DIAG_RQLEN = 4


def read_replies(sock):
    """Yields the payload of each netlink message, until the dump ends or fails."""
    while True:
        data = sock.recv(65536)
        while data:
            length, message_type = struct.unpack_from("IH", data)
            if message_type != SOCK_DIAG_BY_FAMILY:
                return
            yield data[NLMSG_HDRLEN:length]
            data = data[length:]


sock = socket.socket(socket.AF_NETLINK, socket.SOCK_DGRAM, NETLINK_SOCK_DIAG)
request = struct.pack("BxxxIII8x", socket.AF_UNIX, 1 << TCP_LISTEN, 0, UDIAG_SHOW_RQLEN)  # struct unix_diag_req
sock.send(struct.pack("IHH8x", NLMSG_HDRLEN + len(request), SOCK_DIAG_BY_FAMILY, DUMP_REQUEST) + request)
for reply in read_replies(sock):
    # A struct unix_diag_msg is followed by its first attribute.
    inode, attribute, waiting, limit = struct.unpack_from("4xI10xHII", reply)
    if attribute == UNIX_DIAG_RQLEN:
        print(inode, waiting, limit)
