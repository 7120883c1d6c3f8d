about: the next hop failed to answer ten minutes ago and was not asked since, while that of the replies is failing now
text: |
  forth 0 10.0.2.9 from 10.0.1.9 dev eth0 \    cache iif eth1
  neighbour 10.0.2.9  used 603/663/600probes 6 FAILED
  back 0 10.0.1.9 from 10.0.2.9 dev eth1 \    cache iif eth0
  neighbour 10.0.1.9  used 4/663/1 probes 6 FAILED
  asked 10.0.2.9 80 tcp 10.0.1.9 eth1 1 0 0
  name 10.0.2.9
facts:
  forth.neighbour: ""
  back.neighbour: FAILED
