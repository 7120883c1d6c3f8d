about: a container that is denied dmesg
text: |
  container
unknown: the kernel log belongs to the machine that runs this container
