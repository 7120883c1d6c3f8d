# Puts `engine` before each line of a listing, up to `most` bytes, and adds the network namespace of each pid in it.
#
# A pipe keeps a short write in one piece, so the lines of two engines cannot mix.

# Prints a line in one write.
function print_whole(line) {
  print line
  fflush()
}

# Writes a record for later probes.
function carry(record) { print record | "cat >&4" }

# Tells `container_network` that a container is running, with its pid if it has a published port.
function carry_container() {
  # A numeric engine is the uid of a rootless Podman, which gets fewer records.
  if (pid ~ /^[1-9][0-9]*$/ && length(pid) <= 10 && (publishes || !carried) && carried++ < (engine + 0 ? 20 : 100)) {
    carry("contained " engine " " (publishes ? pid : "-"))
  }
  pid = publishes = ""
}
{ line = engine " " substr($0, 1, 500) }
(bytes += length(line) + 1) > most {
  print_whole(engine " partial")
  exit
}
{ print_whole(line) }
/^State Pid [1-9][0-9]*$/ && length($3) <= 10 && pids++ < 1000 { links = links " /proc/" $3 "/ns/net" }
$0 == "container" { carry_container() }
/^State Pid / { pid = $3 }
/^NetworkSettings Ports .* HostPort / { publishes = 1 }
END {
  carry_container()
  command = "ls -ln" links " 2>/dev/null"
  while (links != "" && (command | getline) > 0) {
    if ($NF ~ /^net:.[0-9]+.$/ && split($(NF - 2), part, "/")) {
      print_whole("netns " part[3] " " substr($NF, 6, length($NF) - 6))
    }
  }
}
