# Prints the default gateway, with the ARP entries and addresses of its interface.
#
# The default route is the first row. The script stops there, because a router may have a million routes.

gateway_device=
while read -r device to via _ _ _ _ mask _; do
  [ "$to$mask" = 0000000000000000 ] && [ "$via" != 00000000 ] || continue
  mac=
  read -r mac <"/sys/class/net/$device/address"
  gateway_device=$device
  echo "via $device $via $mac"
  break
done </proc/net/route
[ -n "$gateway_device" ] || exit 0
grep -sE " $gateway_device *\$" /proc/net/arp
echo
ip -o -4 addr show dev "$gateway_device"
