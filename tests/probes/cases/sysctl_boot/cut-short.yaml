about: A file that was not listed could be the one that wins.
text: |
  drop-in /etc/sysctl.d/50-a.conf
  lines 1
unknown: expected the sysctl files
