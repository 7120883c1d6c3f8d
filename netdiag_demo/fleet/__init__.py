"""The demo's hosts: network namespaces on this machine, and faults to put into them."""
