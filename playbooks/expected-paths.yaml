name: expected-paths
title: Expected paths
about: Can this host reach the destinations listed under expect.reach in the inventory?
probes: [expected_paths]
applies: size(expected_paths.paths) > 0 || not_applicable("the inventory expects no paths from this host")

findings:
  - id: expected-path-broken
    title: Expected destination is unreachable
    keywords: [unreachable, connectivity]
    each: expected_paths.paths
    as: p
    when: p.failed > 0
    severity: {critical: p.reached == 0, else: warning}
    scope: {to: p.to}
    evidence: {failed_share: double(p.failed) / double(p.sent)}
    inspect:
      - {run: "curl -v --max-time 3 telnet://{p.to} </dev/null", when: '!p.to.contains("/")'}
    say: >-
      {p.reached == 0 ? "cannot reach " + p.to : string(p.failed) + " of " + string(p.sent) + " connections to " + p.to
      + " failed"}: {p.why}
    because: >-
      The inventory lists this destination under expect.reach, and netdiag tested it from this host. Applications that
      use it will fail in the same way.
    harm: '{p.reached == 0 ? "" : "some "}connections to {p.to} are failing'
    relief: "{p.to} is reachable again"
    short: "A test connection to {p.to} failed: {p.why}."
    units:
      failed_share: {label: Failed, unit: share}
    looks_like:
      - "If the server was only restarting, the finding clears at the next scheduled check. Set `open_after: 2` to be notified only after a second failure."
      - If the destination is no longer needed, remove it from `expect.reach`.
    sources: [https://man7.org/linux/man-pages/man2/connect.2.html]
    by_hand:
      - say: Run `netdiag path` from this host to {p.to} to find where the connection fails

  - id: expected-path-slow
    title: Expected destination is slow to connect
    keywords: [latency, connect time]
    each: expected_paths.paths
    as: p
    let:
      now: 'p.milliseconds == null ? 0.0 : p.milliseconds'
      usual: 'p.usual == null ? 0.0 : p.usual'
    when: >-
      p.milliseconds == null ? not_applicable("no connection to " + p.to + " succeeded")
      : now >= 900.0 || (usual > 0.0 && now >= 50.0 && now >= 5.0 * usual)
    severity: warning
    scope: {to: p.to}
    evidence: {milliseconds: now, usual: usual}
    inspect:
      - run: "curl -s --max-time 3 -o /dev/null -w '%{{time_connect}}' telnet://{p.to} </dev/null"
        when: '!p.to.contains("/")'
    say: >-
      connecting to {p.to} takes {string(int(now))} ms{usual > 0.0 ? " (usually " + string(int(usual + 0.5)) + " ms)" :
      ""}
    because: >-
      {now >= 900.0 ? "A delay this long usually means that the first SYN is lost and retransmitted after one second." :
      "Connecting takes at least five times as long as it usually did in recent days."}
    harm: connections to {p.to} are slow to open
    relief: the connect time to {p.to} is back to normal
    short: >-
      {now >= 900.0 ? "The first SYN is probably being lost." : "The path has become longer or more congested, or the
      server is slow to respond."}
    units:
      milliseconds: {label: Connect time, unit: ms}
      usual: {label: Usual connect time, unit: ms}
    looks_like:
      - A slow application is not reported, because only the time to connect is measured.
      - A path that has always been slow is only reported if connecting takes 900 ms or more.
    sources: [https://man7.org/linux/man-pages/man7/tcp.7.html]
    by_hand:
      - say: Run `netdiag path` from this host to {p.to} to check each hop
      - say: Check the chart in `netdiag history` to see when the slowdown began

  - id: expected-path-unanswered
    title: Expected UDP service is not responding
    keywords: [connectivity, UDP timeout]
    each: expected_paths.paths
    as: p
    where: p.reached + p.failed == 0
    when: 'p.to.endsWith(":53/udp") || unknown(p.to + ": the datagrams got neither a response nor an ICMP error")'
    severity: critical
    scope: {to: p.to}
    evidence: {sent: p.sent}
    say: no response from {p.to}
    because: >-
      netdiag sent a query that any DNS server should answer, and received neither a response nor an ICMP error. The
      server or a firewall on the path is dropping it.
    harm: DNS queries to {p.to} are timing out
    relief: "{p.to} is responding again"
    short: "{p.to} sent neither a response nor an ICMP error."
    units:
      sent: {label: Sent, unit: queries}
    looks_like:
      - "For UDP services other than DNS, silence can be normal, so netdiag reports the result as unknown."
    sources: [RFC 1035]
    by_hand:
      - say: Run `netdiag path --udp` from this host to {p.to} to find where the queries are dropped

measures:
  - id: path-connect-time
    title: Connect time
    unit: ms
    each: expected_paths.paths
    as: p
    scope: {to: p.to}
    value: p.milliseconds
  - id: path-loss
    title: Failed or delayed connections
    unit: "%"
    each: expected_paths.paths
    as: p
    where: p.reached + p.failed > 0
    scope: {to: p.to}
    value: 100.0 * double(p.sent - p.reached + p.late) / double(p.sent)
