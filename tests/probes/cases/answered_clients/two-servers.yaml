text: |
  answered 10.0.0.1:8000 10.0.0.9:43224
  answered [::ffff:10.0.0.1]:9100 [::ffff:10.0.0.7]:51002
facts:
  clients.0: {local: "10.0.0.1:8000", peer: "10.0.0.9:43224"}
