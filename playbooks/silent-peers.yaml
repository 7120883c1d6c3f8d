name: silent-peers
title: Unresponsive servers
about: Are programs on this host waiting for a server that has stopped responding?
params:
  silent:
    type: duration
    about: how long a server must have been silent
    default: 30s
    min: 1
expects:
  failing:
    type: list
    of: destination
    default: []
    about: "destinations that are expected to fail, as for the playbook `traffic`"
probes: [silent_peers, netns]

findings:
  - id: peer-silent
    title: Server is not responding
    keywords: [SYN_SENT, connect timeout, ETIMEDOUT]
    each: silent_peers.peers
    as: p
    let:
      hanging: p.connections + p.connects
      server: '(p.address.contains(":") ? "[" + p.address + "]" : p.address) + ":" + string(p.port)'
    where: '!p.client && !expect.failing.covers(p.address, p.port)'
    when: p.seconds >= params.silent
    severity: warning
    scope:
      netns: p.netns
      peer: p.address
      port: p.port
    evidence:
      hanging: hanging
      silent_seconds: p.seconds
      bytes_waiting: p.waiting
      tries: p.tries
      connects: p.connects
      example: p.local
      namespace: p.netns_label
    inspect:
      - {run: "ss -tno dst {server}", netns: p.netns}
    say: >-
      {p.netns_label}: {server} has acknowledged nothing for {p.seconds} s; {hanging} {hanging == 1 ? "connection is" :
      "connections are"} hanging
    because: >-
      The server is down, or packets are being lost in one direction. This host got no reset or ICMP error, so TCP keeps
      retransmitting, eventually only every two minutes. Programs without their own timeout wait for about 15 minutes (2
      minutes while connecting), and hard NFS mounts wait indefinitely.
    harm: >-
      {hanging > 1 ? about(hanging) + " connections to " + server + " are" : "a connection to " + server + " is"}
      hanging
    relief: "{server} is responding again"
    short: "{server} is not acknowledging data: it is down, or the path to it is broken."
    units:
      hanging: {label: Hanging, unit: connections, proves: true}
      silent_seconds: {label: Silent for, unit: seconds}
      bytes_waiting: {label: Unacknowledged and unsent, unit: bytes}
      tries: {label: Retransmissions}
      connects: {label: Connecting, unit: connections}
      example: {label: Example source}
      namespace: {label: Network namespace}
    by_hand:
      - say: List the processes that are connected to the server
        run: "nsenter -t {netns.namespaces[p.netns].pid} -n ss -tnop dst {server}"
      - say: If the server is gone for good, restart these programs, and give them a timeout (TCP_USER_TIMEOUT)
    looks_like:
      - "It is normal for clients to go away without closing their connections, so netdiag checks only outbound connections."
      - "Ordinary packet loss is not reported, because netdiag only considers connections that have been unacknowledged for 30 seconds."
      - "If the server acknowledges data but advertises a zero window, it is up but not reading. Look for `receiver-stalls` on that host."
      - "If only large packets are being lost, the cause is the path MTU. See `pmtu-black-hole`."
    sources:
      - "tcp_retries2 in https://docs.kernel.org/networking/ip-sysctl.html"
      - RFC 6298
