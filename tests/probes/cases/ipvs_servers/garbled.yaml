text: |
  sh: not found
unknown: expected a real server
