about: a server that refuses with only a header has responded
text: |
  resolver nameserver 10.0.0.53
  asked db
  response 10.0.0.53 6e648105
  server 10.0.0.53 answered
facts:
  answers.0.outcome: answered
  answers.0.rcode: REFUSED
