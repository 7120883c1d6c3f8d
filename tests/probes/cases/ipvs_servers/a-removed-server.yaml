text: |
  tests host -t 10.60.0.1:80 10.62.0.2:80 refused 1 84 saved=/etc/ipvsadm.rules:3
facts:
  servers: {}
  tests:
    host -t 10.60.0.1:80 10.62.0.2:80:
      outcome: refused
      others_accepting: 1
      service_packets: 84
      vip_hidden: false
      saved_at: /etc/ipvsadm.rules:3
