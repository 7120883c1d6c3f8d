# Defines list_ipsec, which prints the outgoing IPsec policies and the peers of the ESP states.
# shellcheck disable=SC2154 # set by other parts of the program: MAX_POLICIES

# Succeeds if a kernel module is loaded or built in.
# Arguments: name.
has_module() { [ -d "/sys/module/$1" ] || grep -qs "/$1.ko" "/lib/modules/$(uname -r)/modules.builtin"; }

# Prints "policy POLICY" and "esp PEER UDP_PORT". The states contain the keys, so only these two fields are taken.
list_ipsec() {
  # `ip xfrm` would load the module. It also needs CAP_NET_ADMIN, and the route is worth having without it.
  { has_module esp4 || has_module esp6; } && has_module xfrm_user || return 0
  in_namespace ip -o xfrm policy list dir out 2>/dev/null | head -n "$MAX_POLICIES" | sed 's/^/policy /'
  in_namespace ip -o xfrm state list proto esp 2>/dev/null | awk -v most="$MAX_POLICIES" '{
    port = 0
    for (i = 5; i < NF; i++) {
      if ($i == "espinudp" && $(i + 3) == "dport") port = $(i + 4)
    }
    sub(/\\.*/, "", $4)
    if (!seen[$4]++ && printed++ < most) print "esp", $4, port + 0
  }'
}
