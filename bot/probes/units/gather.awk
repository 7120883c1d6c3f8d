# Prints the service manager and the visit's own SSH connection.

# Prints the service manager, and requests "MANAGER SSH_CONNECTION".
function units(   connection, manager) {
  connection = units_find_connection()
  manager = ROW["services", 1]
  say("manager " manager)
  if (manager != "none" || connection != "") ask(manager " " connection)
}
