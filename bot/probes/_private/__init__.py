"""The probes behind private reads: `tail`, and the topic `config` of `show`. No playbook can use them.

They are the only probes that send whole lines of logs and configuration files. Each checks the host's limits itself,
so the check also applies in root mode. Their parameter names services, and can never name a path.
"""
