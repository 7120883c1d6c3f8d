text: |
  host -u [fd60::1]:53 [fd62::2]:53 flows 3 none 600 [fd62::3]:53=answering,[fd62::4]:53=closed -m -w 1
  host -t 10.60.0.1:80 10.62.0.2:80 idle 0 last 0 - -g -w 2
facts:
  servers:
    host -u [fd60::1]:53 [fd62::2]:53:
      {use: flows, count: 3, options: -m -w 1, objection: none, persistence: 600,
       others: {"[fd62::3]:53": answering, "[fd62::4]:53": closed}}
    host -t 10.60.0.1:80 10.62.0.2:80:
      {use: idle, count: 0, options: -g -w 2, objection: last, persistence: 0, others: {}}
