about: A connection pooler is failing every query, and its database's container has been killed.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    logged_errors:
      - {log: /var/lib/docker/containers/a/a-json.log, count: 6, message: connect failed, container: shop-pool-1, crashed_peer: shop-db-1}
expect:
  status: warning
  findings:
    - {id: errors-logged, summary: "shop-db-1, in the same Compose project, has exited"}
