about: HAProxy has as many connections as its configuration allows, and one of them is waiting for a reply
text: |
  watched
  stalled 1 tcp-listener 5 3 5.2 400 1 0 9 37 flags=,certain,timed,overflowed 0.0.0.0:80
  service 5 0 8600 37 1 42958901
  server 3
  config /etc/haproxy/haproxy.cfg:1:frontend
  config /etc/haproxy/haproxy.cfg:2:bind :80
  config /etc/haproxy/haproxy.cfg:3:maxconn 37
  config :0:files
  /proc/3/stat:3 (haproxy) S 1 0 0 0 -1 4194304 0 0 0 0 3 2 4 1 20 0 1 0 1701144 0 0
facts:
  stalled.0.obstacle: connections
