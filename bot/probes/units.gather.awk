# Prints the service manager and the visit's own SSH connection.

function units(   came, manager) {
  came = units_way(); manager = ROW["services", 1]
  say("manager " manager)
  if (manager != "none" || came != "") ask(manager " " came)
}
