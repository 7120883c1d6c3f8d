# Prints the default gateway, with the ARP entries and addresses of its interface.

read -r via gateway_device <<END
$PLAN
END
mac=
read -r mac <"/sys/class/net/$gateway_device/address"
printf 'via %s %s %s\n' "$gateway_device" "$via" "$mac"
grep -sE " $gateway_device *\$" /proc/net/arp
echo
addresses=$(ip -o -4 addr show dev "$gateway_device") && expect_rows ip "$addresses" '*: * inet *' || exit
[ -z "$addresses" ] || printf '%s\n' "$addresses"
