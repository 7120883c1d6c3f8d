about: an `ip` that does not know the arguments says nothing about the route
text: |
  forth 1 ip: invalid argument 'iif' to 'ip'
  asked 10.0.3.2 80 tcp 10.0.1.2 eth0 1 0
  name 10.0.3.2
unknown: "`ip route get` failed"
