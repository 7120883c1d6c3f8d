text: |
  of shop.service
  journalctl: invalid option
  now 1799064700
unknown: expected an exit
