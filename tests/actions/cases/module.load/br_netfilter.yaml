with: {module: br_netfilter}
card: |
  load the kernel module br_netfilter
  The host's firewall also sees packets between machines on a bridge.
  - Change: load the kernel module br_netfilter
  - Risk: high
  - Impact: virtual machines and containers lose connections that it forbids
  - Does not fix: the settings net.bridge.bridge-nf-call-*: they get the kernel's defaults; lost after a reboot, unless /etc/modules-load.d names it
  - To keep it: Add a file with the line br_netfilter to /etc/modules-load.d.
  Undo: unload the kernel module br_netfilter again
  The host's firewall no longer sees packets between machines on a bridge.
  - Change: unload the kernel module br_netfilter
  - Risk: high
  - Impact: what it kept out gets through, and Kubernetes services may fail; while something uses the module, it stays loaded, and the undo fails
  - Does not fix: other modules that were loaded with it: they stay, and do nothing alone
plan:
  inverse: [[rmmod, br_netfilter]]
