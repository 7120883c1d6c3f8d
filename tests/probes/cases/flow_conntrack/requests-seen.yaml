text: |
  found
facts: {has_requests: true}
