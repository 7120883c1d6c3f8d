text: |
  now 1798200100
  mode nftables
  unread 3
facts: {empty: []}
unseen: unfamiliar form
