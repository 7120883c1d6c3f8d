text: |
  table 0 0 0 0 0
  services marked
  balanced 0A1E0005 C58A 0A1E000B 1538 CLOSE
facts: {tracked.0.server: 10.30.0.11, tracked.0.by_mark: true}
