text: |
  module missing
  machine 7
  -name guest=gw-1
facts: {device: false, module: missing}
