text: |
  holder 3
unknown: expected a process
