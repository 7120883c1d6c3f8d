"""Actions on an IPVS director: its real servers and its timeouts."""
