text: |
  absent
facts: {has_requests: false}
