text: |
  Segmentation fault
unknown: expected
