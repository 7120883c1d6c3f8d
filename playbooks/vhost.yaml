name: vhost
title: Virtual machines without vhost-net
about: Do packets of this host's virtual machines pass through a user process that may be busy?
probes: [vhost]

findings:
  - id: vhost-net-missing
    title: vhost-net is not used
    each: vhost.machines
    as: m
    when: m.without.size() > 0
    severity: warning
    scope:
      machine: 'm.name == "" ? "qemu" : m.name'
      pid: m.pid
    evidence:
      cards_without_vhost: m.without
      virtio_cards: m.virtio
      vhost_descriptors: m.vhost_open
      vhost_device: vhost.device
      vhost_module_loaded: vhost.loaded
    say: >-
      {m.name == "" ? "a virtual machine" : m.name} (qemu {m.pid}): {m.without.size()} of {m.virtio} virtio cards
      without vhost-net
    because: >-
      Every packet of these cards passes through the qemu process and waits whenever it is busy, with storage for
      instance: small regular packets inside the machine come late, VRRP adverts first of all. That makes late adverts of
      its guests likely, and does not prove it: look at the guest's own gaps.
      {!vhost.device ? "/dev/vhost-net is missing on the host."
      : "/dev/vhost-net is there, and these cards were started without it."}
      A running machine keeps what it began with.
    harm: >-
      packets of {m.name == "" ? "a virtual machine" : m.name} come late when it is busy
    relief: >-
      packets of {m.name == "" ? "the virtual machine" : m.name} do not wait for qemu any more
    short: Its packets pass through the qemu process instead of the kernel (vhost-net).
    units:
      cards_without_vhost: {label: Cards without vhost-net}
      virtio_cards: {label: Virtio cards}
      vhost_descriptors: {label: Cards with vhost-net open}
      vhost_device: {label: /dev/vhost-net exists}
      vhost_module_loaded: {label: Module loaded}
    by_hand:
      - say: >-
          {vhost.module == "missing" ? "Install the package that has vhost_net for the running kernel"
          : vhost.module == "blocked" ? "Remove the install rule for vhost_net from /etc/modprobe.d"
          : vhost.module == "disabled" ? "Load vhost_net at boot, or on the container's host: modules cannot be loaded here"
          : vhost.module in ["loaded", "builtin"] ? "Create /dev/vhost-net, or pass it into the container: the driver is
          already loaded" : ""}
      - say: '{vhost.device || vhost.module in ["loaded", "builtin", "disabled"] ? "" : "Load vhost_net on this host"}'
        run: modprobe vhost_net
      - say: >-
          {m.name == "" ? "Start its cards with vhost=on" : "Give its cards <driver name='vhost'/>, if they have another
          driver"}
        run: 'virsh edit {vhost.machines.filter(o, o.pid == m.pid && o.name != "")[0].name}'
      - say: Stop the machine and start it again, which interrupts it; a restart from within is not enough
    offer:
      - action: module.load
        when: '!vhost.device && vhost.module in ["", "loadable"]'
        with: {module: vhost_net}
        say: Machines that run keep to qemu until they are stopped and started with vhost=on.
    looks_like:
      - A card of another model (e1000, rtl8139) cannot use vhost at all; it is slower, and is not counted here.
      - vhost-user and macvtap with vhost have another way around qemu, and are not counted either.
    sources:
      - /proc/PID/cmdline, /proc/PID/fd and /dev/vhost-net of the hypervisor

  - id: emulated-network-card
    title: Virtual machine with an emulated card
    each: vhost.machines
    as: m
    when: m.emulated > 0
    severity: info
    scope:
      machine: 'm.name == "" ? "qemu" : m.name'
      pid: m.pid
    evidence:
      emulated_cards: m.emulated
      virtio_cards: m.virtio
    say: '{m.name == "" ? "a virtual machine" : m.name} (qemu {m.pid}): {m.emulated} emulated network cards'
    because: >-
      The machine sees a real card's model (e1000, rtl8139), and qemu imitates every access to it. That costs the host
      much CPU for each packet and limits the machine to a fraction of what a virtio card carries.
    harm: the machine's network is slower than it could be
    relief: the machine uses a virtio card
    short: The machine has a network card that qemu imitates instead of a virtio card.
    units:
      emulated_cards: {label: Emulated cards}
      virtio_cards: {label: Virtio cards}
    by_hand:
      - say: >-
          If the system in the machine has a virtio driver, change the model of the card to virtio. It takes effect
          when the machine is stopped and started
    looks_like:
      - "A virtio card without vhost-net: `vhost-net-missing`."
    sources:
      - qemu(1), -device
