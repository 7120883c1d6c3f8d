# Prints the state and counters of every interface, and selects those that need ethtool.
#
# Only ls can show the target of a symbolic link. So the driver is read from `DRIVER` in the device's uevent file, and
# the master from `INTERFACE` in the master's uevent file.

# Prints "PATH:LINE" for the interfaces. Requests the NICs for ethtool, and "/rules" to check MSS clamping.
function links(   directory, path, k, part_count, part, name, entry_name, subentry_name, drivers, masters, requested,
    sibling_name, file) {
  directory = "/sys/class/net/"
  for (k = 1; k <= ROWS["/proc/net/dev"]; k++) say("/proc/net/dev:" ROW["/proc/net/dev", k])
  for (path in ROWS) {
    if (index(path, directory) == 1) {
      part_count = split(path, part, "/")
      name = part[5]
      entry_name = part[6]
      subentry_name = part[7]
      if (entry_name == "master") {
        masters[name] = path
      } else if (subentry_name == "uevent") {
        drivers[name] = path
      } else if (entry_name == "device") {
        # the path is NAME/device/net/NAME/FILE
        sibling_name = part[8]
        if (sibling_name != name) continue
        file = part[9]
        if (file ~ /^upper_/) {
          for (k = 1; k <= ROWS[path]; k++) {
            if (ROW[path, k] == "DEVTYPE=vxlan") say(directory substr(file, 7) "/carried_by:" name)
          }
          continue
        }
        for (k = 10; k <= part_count; k++) file = file "/" part[k]
        say(directory name "/" file ":" ROW[path, 1])
      } else {
        for (k = 1; k <= ROWS[path]; k++) say(path ":" ROW[path, k])
      }
    }
  }
  for (name in drivers) {
    for (k = 1; k <= ROWS[drivers[name]]; k++) {
      if (ROW[drivers[name], k] ~ /^DRIVER=(hv_netvsc|ena|gve|vmxnet3)$/) requested = requested " " name
    }
  }
  if (SAMPLE == 1) {
    for (name in drivers) links_print_symlink(drivers[name], "DRIVER=", directory name "/device/driver")
    for (name in masters) links_print_symlink(masters[name], "INTERFACE=", directory name "/master")
    if (links_has_small_uplink(directory, drivers)) requested = requested " /rules"
  }
  if (requested != "") ask(substr(requested, 2))
}

# Returns whether the uplink's MTU is below that of a virtual link.
function links_has_small_uplink(directory, drivers,   uplinks, gateways, path, part, name, uplink_mtu) {
  if (default_routes("/proc/net/route", uplinks, gateways) || default_routes("/proc/net/ipv6_route", uplinks, gateways)) {
    uplink_mtu = ROW[directory uplinks[1] "/mtu", 1] + 0
  }
  if (uplink_mtu) {
    for (path in ROWS) {
      if (path ~ /^\/sys\/class\/net\/[^\/]+\/mtu$/ && ROW[path, 1] + 0 > uplink_mtu) {
        split(path, part, "/")
        name = part[5]
        if (!(name in drivers) && name != "lo") return 1
      }
    }
  }
  return 0
}

# Prints a value of a uevent file as ls would print the symlink.
function links_print_symlink(path, key, link,   k) {
  for (k = 1; k <= ROWS[path]; k++) {
    if (index(ROW[path, k], key) == 1) {
      say("l " link " -> " substr(ROW[path, k], length(key) + 1))
      return
    }
  }
}
