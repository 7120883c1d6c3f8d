# Selects and bounds the rules that leave the host.

# Copies the rules that packets can reach, after a line `target ADDRESS` for each address that NAT can give them.
# Arguments: the packets' addresses and ports; 1 if their port can be any other.
select_rules() {
  selected=$(awk -v wanted="$1" -v any_port="${2-}" "$PRUNE_RULES")
  [ ${#selected} -le "$MAX_RULE_BYTES" ] || selected='unread the firewall has too many rules'
  [ -z "$selected" ] || printf '%s\n' "$selected"
}

# Prints the addresses in the output of `ip -o address`, on one line.
# Arguments: that output.
list_addresses() { printf '%s\n' "$1" | awk '{ sub(/\/.*/, "", $4); printf "%s ", $4 }'; }
