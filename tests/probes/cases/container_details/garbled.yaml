text: |
  Segmentation fault
unknown: expected a container
