about: The table of a rule may be among the routes that were not read.
text: "0:\tfrom all lookup local\n100:\tfrom 10.0.2.5 lookup 100\n\nmain 20000\nincomplete\n"
facts: {rules.0.table: "100", rules.0.routes: null}
