about: a row without its numbers
text: "queue /run/app.sock\n"
unknown: expected a queue or its owner
