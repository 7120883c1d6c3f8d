text: |
  out of time
unseen: reading some logs timed out
