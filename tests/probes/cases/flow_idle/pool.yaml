text: |
  socket [::ffff:10.30.0.5]:42804 keepalive 950120
  socket 10.30.0.5:42810 on 990000
  keepalive 7200
  sloppy 0
  timeout ipvs 900
  ipvs 0A1E0005 C58A
  complete ipvs
  timeout conntrack 432000
  conntrack 10.30.0.5 50570
facts:
  sockets.0: {client: "10.30.0.5:42804", silent: 950, keepalive: true}
  sockets.1.keepalive: null
  tables.0.clients: ["10.30.0.5:50570"]
  tables.1.clients: null
  keepalive_time: 7200
