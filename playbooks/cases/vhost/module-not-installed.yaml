about: The running kernel has no vhost_net module, so loading it is not offered.
facts:
  identity: {}
  vhost: {device: false, module: missing, machines: [{pid: 7, name: gw-1, virtio: 1, without: [hostnet0]}]}
expect:
  status: warning
  findings: [{id: vhost-net-missing, offers: []}]
