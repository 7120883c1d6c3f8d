with: {module: br_netfilter}
card: |
  load the kernel module br_netfilter
  The host's firewall and NAT also apply to bridged packets.
  - Change: load the kernel module br_netfilter
  - Runs: modprobe br_netfilter
  - Risk: high
  - Impact: virtual machines and containers lose any connection that the firewall denies
  - Does not fix: the net.bridge.bridge-nf-call-* sysctls, which get the kernel's defaults
  - To keep it: It is lost at the next reboot, unless a file in /etc/modules-load.d lists br_netfilter.
  - Result: kernel module br_netfilter loaded
  Undo: unload the kernel module br_netfilter
  Bridged packets bypass the host's firewall and NAT.
  - Change: unload the kernel module br_netfilter
  - Risk: high
  - Impact: previously blocked traffic gets through, and Kubernetes Services may fail; the rollback fails if the module is in use
  - Does not fix: its dependencies stay loaded, which is harmless
  - Result: kernel module br_netfilter unloaded
plan:
  inverse: [[rmmod, br_netfilter]]
