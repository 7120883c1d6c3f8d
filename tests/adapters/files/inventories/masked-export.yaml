about: An export in which ansible-core 2.22 has masked a value from Vault.
inventory: hosts.json
ansible: false
files:
  hosts.json: |
    {"_meta": {"hostvars": {"web1": {"ansible_user": "$REDACTED$"}}}, "all": {"hosts": ["web1", "web2"]}}
hosts:
  web2: {address: web2}
groups: {}
notes:
  - "web1 was skipped: Ansible masked ansible_user as a secret"
