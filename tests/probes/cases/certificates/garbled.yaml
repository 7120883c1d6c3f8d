about: one server's subject imitates the start of a certificate, and the next port is still reported
text: |
  now 1798031064
  listener 443 0.0.0.0:443
  listener 8443 0.0.0.0:8443
  certificate 443 verify return:1 --- Certificate chain 0 s:CN = -----BEGIN
  none 8443
facts:
  listeners.0.state: unasked
  listeners.1.state: none
