# Selects the namespaces that may be dropping packets because forwarding is off.
#
# One other namespace with a gateway is enough to select a namespace, so `routes` only carries the first two.

# Requests "NAMESPACE PID" for each suspect.
function forwarding(   i, path, address_errors, before, is_disabled, has_gateway, gateway_count) {
  spaces()
  index_records("strays", before)
  gateway_count = index_records("gateway", has_gateway)
  for (i = 1; i <= SPACES; i++) {
    path = net(i, "snmp")
    address_errors = before[ID[i]] + 0
    if (!is_idle(i)) address_errors = counter(path, "Ip", "InAddrErrors") + counter6(net(i, "snmp6"), "Ip6InAddrErrors")
    if (SAMPLE == 1) {
      if (address_errors > 0) carry("strays " ID[i] " " address_errors)
      continue
    }
    # In snmp, Forwarding is 2 if it is off.
    is_disabled = (address_errors > 0 || i == OWN) && gateway_count > (ID[i] in has_gateway) &&
      counter(path, "Ip", "Forwarding") == 2
    if (is_disabled || address_errors > before[ID[i]] + 0) ask(ID[i] " " PID[i])
  }
}
