# Prints the default gateway, with the ARP entries and addresses of its interface.
#
# The default route is the first row. The script stops there, because a router may have a million routes.

way=
while read -r device to via _ _ _ _ mask _; do
  [ "$to$mask" = 0000000000000000 ] && [ "$via" != 00000000 ] || continue
  mac=; read -r mac <"/sys/class/net/$device/address"
  way=$device; echo "via $device $via $mac"; break
done </proc/net/route
[ -n "$way" ] || exit 0
grep -sE " $way *\$" /proc/net/arp
echo
ip -o -4 addr show dev "$way"
