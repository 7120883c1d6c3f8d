text: |
  failure a holds start password is hunter2
unknown: expected the reason
