"""Actions on a network interface and its qdiscs."""
