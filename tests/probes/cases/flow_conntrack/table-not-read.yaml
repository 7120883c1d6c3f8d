text: |
  unread
unknown: could not be read completely
