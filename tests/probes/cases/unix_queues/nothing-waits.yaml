about: no connection waited
text: ""
facts:
  listeners: []
