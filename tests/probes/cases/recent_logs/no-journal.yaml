text: |
  no journal
unseen: the journal could not be read
