text: |
  ipvs nowhere C58A
unknown: expected
