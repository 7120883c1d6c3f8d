
way=
while read -r device to via flags count use metric mask rest; do
  [ "$to$mask" = 0000000000000000 ] && [ "$via" != 00000000 ] || continue
  mac=; read -r mac <"/sys/class/net/$device/address"
  way=$device; echo "via $device $via $mac"; break
done </proc/net/route
[ -n "$way" ] || exit 0
grep -sE " $way *\$" /proc/net/arp
echo
ip -o -4 addr show dev "$way"
