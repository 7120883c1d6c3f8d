name: routing
title: Routing
description: Does a next step name a command?
probes: [netns]

findings:
  - id: routes-to-review
    when: size(netns.namespaces) > 0
    severity: info
    summary: the routes are due for a review
    manual_steps:
      - text: List the routes
        command: show routes
