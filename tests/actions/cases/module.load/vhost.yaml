with: {module: vhost_net}
card: |
  load the kernel module vhost_net
  New virtual machines can use in-kernel virtio networking, which is faster.
  - Change: load the kernel module vhost_net
  - Runs: modprobe vhost_net
  - Risk: low
  - Impact: no traffic is interrupted
  - Does not fix: running virtual machines stay slow until they are restarted
  - To keep it: It is lost at the next reboot, unless a file in /etc/modules-load.d lists vhost_net.
  - Result: kernel module vhost_net loaded
  Undo: unload the kernel module vhost_net
  New virtual machines use slower userspace networking.
  - Change: unload the kernel module vhost_net
  - Risk: low
  - Impact: no traffic is interrupted; the rollback fails if the module is in use
  - Does not fix: its dependencies stay loaded, which is harmless
  - Result: kernel module vhost_net unloaded
plan:
  steps: [[modprobe, vhost_net]]
  inverse: [[rmmod, vhost_net]]
