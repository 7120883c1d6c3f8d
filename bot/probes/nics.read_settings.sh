# Prints the ring sizes, link modes, IRQ affinity and RPS settings of the selected NICs.
#
# Interrupts belong to the PCI device, which is the parent of a virtio device.

for name in $PLAN; do
  directory=/sys/class/net/$name
  echo "nic $name"
  if command -v ethtool >/dev/null; then ethtool -g "$name" | head -n 30; ethtool "$name" | head -n 400; fi
  for dir in $directory/device/msi_irqs $directory/device/../msi_irqs; do [ ! -d "$dir" ] || break; done
  n=0
  for irq in "$dir"/*; do
    for file in effective_affinity_list smp_affinity_list; do
      cpus=; read -r cpus <"/proc/irq/${irq##*/}/$file" && [ -n "$cpus" ] && { echo "irq $cpus"; break; }
    done
    n=$(( n + 1 )); [ $n -lt 256 ] || break
  done
  for file in "$directory"/queues/rx-*/rps_cpus; do
    read -r cpus <"$file" || continue
    case $cpus in *[!0,]*) echo "rps $cpus"; break ;; esac
  done
done
:
