# Prints the IPv6 addresses that failed duplicate address detection.
#
# An address only fails when an ICMPv6 message reveals its other owner, so a namespace that has received none is
# skipped, once one address has shown that the host has IPv6.

# Prints the failed rows of if_inet6, and requests "GATEWAY INTERFACE" for the default gateway.
function addresses(   i, path, line, word, flags, has_ipv6, count, uplinks, gateways) {
  spaces()
  for (i = 1; i <= SPACES; i++) {
    if (!has_ipv6 || counter6(net(i, "snmp6"), "Icmp6InMsgs")) {
      path = net(i, "if_inet6")
      while ((getline line <path) > 0) {
        if (!has_ipv6++) say(path ":")
        split(line, word)
        flags = word[5] # 0x08 is IFA_F_DADFAILED
        if (flags ~ /^[0-9a-f]?[89a-f]$/) say(path ":" line)
      }
      close(path)
    }
  }
  say("")
  count = default_routes("/proc/net/route", uplinks, gateways)
  for (i = 1; i <= count; i++) {
    if (gateways[i] !~ /^0+$/) {
      ask(gateways[i] " " uplinks[i])
      return
    }
  }
}
