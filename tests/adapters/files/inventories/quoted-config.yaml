about: An ansible.cfg whose values are in quotes, which Ansible removes.
inventory: hosts.ini
files:
  ansible.cfg: |
    [defaults]
    remote_user = "deploy"

    [ssh_connection]
    ssh_common_args = '-o ProxyJump=ops@bastion.example.org'
  hosts.ini: |
    [web]
    web-1
hosts:
  web-1: {user: deploy, jump: ops@bastion.example.org}
groups:
  web: [web-1]
