"""The probes behind `sockets`, `queues`, `sysctl` and `ipvs-table`. No playbook can use them.

A diagnosis skips what cannot show a fault, because it runs on every host in every sweep. These probes run only on
request, so they read every process and every network namespace once, and report whatever they could not read.
"""
