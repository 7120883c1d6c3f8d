# rmmod would remove bonds together with the module, perhaps the one that netdiag came by.
with: {module: bonding}
card: |
  load the kernel module bonding
  Interfaces can be bonded.
  - Change: load the kernel module bonding
  - Runs: modprobe bonding
  - Risk: low
  - Impact: no traffic is interrupted: an unused interface bond0 appears
  - Does not fix: the bond itself is not set up
  - To keep it: It is lost at the next reboot, unless a file in /etc/modules-load.d lists bonding.
  - Result: kernel module bonding loaded
  Undo: unload the kernel module bonding
  The module's features are no longer available.
  - Change: unload the kernel module bonding
  - Risk: low
  - Impact: no traffic is interrupted; the rollback fails if the module is in use
  - Does not fix: its dependencies stay loaded, which is harmless
  - Result: kernel module bonding unloaded
plan:
  steps: [[modprobe, bonding]]
