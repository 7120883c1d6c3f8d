# Prints the rules of every firewall backend that is in use, with their counters.
# shellcheck disable=SC2086,SC2154 # fixed words; set by other parts of the program: within, tables

# The declarations of iptables chains are dropped, because they are no rows, and 5,000 Services have 10,000 of them.
print_topic() {
  echo '= rules'
  find_rule_kinds || echo 'unread could not list the tables of iptables-legacy'
  {
    dump_rules || echo 'failed ipset'
    printf '%s\n' "$tables" | while read -r _ family table; do
      [ "$family" != arp ] || run_tool nft nft list table arp "$table"
    done
  } | sed '/^:[^ ]* - /d; s/^tool /= /; s/^failed \(.*\)/unread could not read the rules: \1 failed or is not installed/'
}
