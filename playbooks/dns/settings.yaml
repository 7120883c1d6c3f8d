# Mistakes in resolv.conf.
findings:
  - id: dns-configuration
    title: Questionable settings in resolv.conf
    keywords: [DNS, resolv.conf, ndots]
    each: '["host"] + resolver.containers.map(id, id)'
    as: id
    let:
      conf: 'id == "host" ? dyn(resolver) : dyn(resolver.containers[id])'
      label: 'id == "host" ? "host" : resolver.containers[id].netns_label'
      path: '(id == "host" ? "" : "/proc/" + string(netns.namespaces[id].pid) + "/root") + "/etc/resolv.conf"'
      servers: conf.servers.size()
      ndots: conf.options.filter(o, o.startsWith("ndots:") && o != "ndots:0" && o != "ndots:1")
      extra_queries: ndots.size() > 0 && conf.search.size() > 3
      no_nameserver: >-
        id == "host" ? resolver.unnamed || (resolver.configured && servers == 0 && conf.search.size() > 0)
        : servers == 0
    when: >-
      id != "host" && !resolver.containers[id].tested ? unknown("the DNS servers of " + label + " could not be tested")
      : servers > 3 || conf.search.size() > 6 || extra_queries || no_nameserver
    scope: {netns: 'id == "host" ? null : dyn(id)'}
    severity: info
    summary:
      - when: no_nameserver
        text: resolv.conf{in_netns(label)} has no nameserver line
      - when: ndots.size() > 0
        text: "resolv.conf{in_netns(label)}: {servers} servers, {conf.search.size()} search domains, {ndots[0]}"
      - text: "resolv.conf{in_netns(label)}: {servers} servers, {conf.search.size()} search domains"
    impact:
      - when: extra_queries
        text: "{ndots[0]} multiplies external DNS queries"
      - text: no known impact; part of resolv.conf is unused
    resolved: resolv.conf has no questionable settings
    cause:
      - when: servers > 3
        text: The resolver only uses the first three DNS servers.
      - when: extra_queries
        text: Because of ndots, external names are tried with every search domain first.
      - when: no_nameserver
        text: There is no nameserver line, so queries go to 127.0.0.1.
      - text: glibc before 2.26 only uses the first six search domains.
    explanation: >-
      Any servers listed after the third are ignored, even if the first three are down. Without a nameserver line,
      queries go to 127.0.0.1. A name with fewer dots than ndots is tried with every search domain first, which takes
      several queries. glibc before 2.26 only uses the first six search domains.
    evidence:
      servers: {value: servers, label: DNS servers}
      search_domains: {value: conf.search.size(), label: Search domains}
      options: {value: conf.options.take(8), label: Options}
    inspect:
      - run: "cat {path}"
    manual_steps:
      - text: >-
          In resolv.conf or the tool that generates it, list one to three DNS servers and remove unneeded search domains
        command: show dns
        netns: id
    notes:
      - ndots:5 with up to three search domains is the Kubernetes default and is not reported.
    sources:
      - resolv.conf(5)
