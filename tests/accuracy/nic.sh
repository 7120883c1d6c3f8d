#!/bin/sh
# Makes sysfs show a device and a driver for the veths in the arguments, because netdiag treats bare veths differently.
# Each interface's directory is covered with links into a second mount of sysfs, so its attributes stay live.
set -eu
real=/run/sysfs
mkdir $real
mount -t sysfs -o ro sysfs $real
for nic; do
    shown=/sys/devices/virtual/net/$nic
    attributes=$real/devices/virtual/net/$nic
    mount -t tmpfs -o mode=755 tmpfs "$shown"
    ln -s "$attributes"/* "$shown"
    mkdir -p "$shown/device/net"
    ln -s "$attributes" "$shown/device/net"
    echo DRIVER=virtio_net >"$shown/device/uevent"
done
