a_container_behind_a_tunnel-1:
  case: a_container_behind_a_tunnel
  edits:
    - old: "f2: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu "
      new: "f2: <BROADCAST,MULTICAST,,LOWER_UP> mtu "
  facts:
    - 'forth.port.up = false'
a_director-1:
  case: a_director
  edits:
    - old: "server 0A010105:1F90 Masq 1\n"
      new: ""
    - old: "neighbour 192.0.2.1 lladdr 0a:00:00:00:00:01 STALE\n"
      new: "neighbour 192.0.2.1 lladdr 0a:00:00:00:00:01 STALE\ncalled server\n"
  facts:
    - 'name = "server"'
    - 'servers.# = 1'
    - 'strange = false'
a_name_that_does_not_resolve-1:
  case: a_name_that_does_not_resolve
  edits:
    - old: "asked db-9.example 5432 tcp - - 0"
      new: "asked db-9.example 5432  - - 0"
  facts:
    - '(outcome) = "refused"'
a_name_that_does_not_resolve-2:
  case: a_name_that_does_not_resolve
  edits:
    - old: "asked db-9.example 5432 tcp - - 0"
      new: "asked db-9.xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx 5432 tcp - - 0"
  facts:
    - 'to = "db-9.xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…"'
a_point_to_point_tunnel-1:
  case: a_point_to_point_tunnel
  edits:
    - old: "neighbour 10.9.0.2 INCOMPLETE"
      new: "neighbour 10.9.0.2 "
  facts:
    - 'forth.neighbour = ""'
a_router_that_forwards-1:
  case: a_router_that_forwards
  edits:
    - old: "forth 0 10.66.3.2 from 10.66.1.2 via 10.66.2.2 dev wan \\    cache iif lan"
      new: "forth 0 10.66.3.2 from 10.66.1.2 via 10.66.1.2 dev wan \\    cache iif lan"
    - old: "name 10.66.3.2"
      new: "forth 10.66.3.2"
  facts:
    - 'addresses = []'
    - 'forth.next_hop = "10.66.1.2"'
a_router_that_forwards-2:
  case: a_router_that_forwards
  edits:
    - old: "link 7: wan@if8: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1400 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 0a:00:00:00:00:07 brd ff:ff:ff:ff:ff:ff\nneighbour 10.66.2.2 lladdr 0a:00:00:00:00:08 REACHABLE\nback 0 10.66.1.2 from 10.66.3.2 dev lan \\    cache iif wan\n"
      new: "link 7: wan@if8: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1400 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 0a:<n>:<n>:<n>:<n>:07 brd ff:ff:ff:ff:ff:ff\nneighbour 10.66.2.2 lladdr 0a:<n>:<n>:<n>:<n>:08 REACHABLE\nback 0 10.66.1.2 from 10.66.3.2 dev lan \\    cache iif wan\n"
      copies: 4
  facts:
    - 'forth.mac = ""'
    - 'forth.own_mac = "0a:100:100:100:100:…"'
an_old_name-1:
  case: an_old_name
  edits:
    - old: "asked 10.66.3.77 8080 tcp - - 0 0\n"
      new: "asked 10.66.3.77 8080 tcp - - 0 0\nasked 10.66.3.2 8080 tcp 10.66.1.2 lan 0 0 0\n"
  facts:
    - 'card = "lan"'
    - 'source = "10.66.1.2"'
    - 'strange = false'
an_old_name-2:
  case: an_old_name
  edits:
    - old: "called server 10.66.3.2 192.0.2.7"
      new: "called  10.66.3.2 192.0.2.7"
  facts:
    - 'known = ["192.0.2.7"]'
    - 'name = "10.66.3.2"'
    - 'strange = true'
an_old_name-3:
  case: an_old_name
  edits:
    - old: "forth 0 10.66.3.77 via 10.66.1.1 dev eth0 src 10.66.1.2 uid 0 \\    cache\n"
      new: "matched 10.244.2.0/24 via 10.244.2.0 dev flannel.1 proto static onlink\n"
  facts:
    - '(outcome) = "refused"'
no-real-servers-1:
  case: no-real-servers
  edits:
    - old: "asked 10.96.1.2 6379 tcp - - 1 0"
      new: "called 10.96.1.2 6379 tcp - - 1 0"
    - old: "virtual\n"
      new: "virtual\nasked 10.66.3.77 8080 tcp - - 0 0\n"
  facts:
    - 'forwards = false'
    - 'name = "10.96.1.2"'
    - 'known = ["6379", "tcp", "1", "0"]'
no-real-servers-2:
  case: no-real-servers
  edits:
    - old: "asked 10.96.1.2 6379 tcp - - 1 0"
      new: "called 10.96.1.2 6379 tcp - - 1 0"
  facts:
    - '(outcome) = "refused"'
no-real-servers-3:
  case: no-real-servers
  edits:
    - old: "name 10.96.1.2"
      new: "back 10.96.1.2"
  facts:
    - 'addresses = absent'
    - 'back.interface = absent'
    - 'back.reason = absent'
