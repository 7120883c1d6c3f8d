text: |
  vhost_net missing
unknown: expected 6 modules, got 1
