# Turns the output of `systemctl show` into a line for each unit, and one for each command that stops a container.

# Prints the unit that has been read.
function print_unit(   k) {
  if (name != "") print "unit name=" name fields
  for (k = 1; k <= stop_count; k++) print "stop unit=" name, stops[k], "cwd=" (directory == "" ? "/" : directory)
  name = fields = directory = ""
  stop_count = 0
}
{
  key = substr($0, 1, index($0, "=") - 1)
  value = substr($0, length(key) + 2)
}
$0 == "" { print_unit() }
value == "" { next }
key == "Id" { name = escape(value) }
key == "WorkingDirectory" { directory = escape(substr(value, index(value, "/"))) }
key ~ /^(MainPID|ActiveState|RemainAfterExit|KillMode|RefuseManual|InactiveExit)/ { fields = fields " " escape($0) }
key ~ /^(RequiredBy|RequisiteOf|BoundBy|ConsistsOf|PropagatesStopTo)$/ {
  gsub(/"/, "", value)
  for (left = split(value, words, " "); left > 0; left--) fields = fields " dependent=" escape(words[left])
}
key ~ /^ExecStop/ {
  fields = fields " cleans_up=yes"
  command = describe_command(words, split(substr(value, index(value, "argv[]=") + 7), words, " "))
  if (command != "") stops[++stop_count] = command
}
END { print_unit() }
