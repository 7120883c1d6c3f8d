# Prints the service manager and the visit's own SSH connection.

function units(   came, k, listed, manager, how) {
  came = units_way(); listed = ROWS["services"] - 1; manager = ROW["services", 1]
  say("manager " manager)
  for (k = 1; k <= listed; k++) say(ROW["services", k + 1])
  if (manager == "openrc" || manager == "sysv") say("---")
  how = manager == "systemd" ? manager : listed > 0 ? "files" : "-"
  if (how != "-" || came != "") ask(how " " came)
}
