"""Actions that end connections: sockets and conntrack entries."""
