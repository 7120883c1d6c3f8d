larger-of-all-and-own-1:
  case: larger-of-all-and-own
  edits:
    - old: "bond0/rp_filter:1\ndocker0/rp_filter:2\nkube-bridge/rp_filter:0\nlo/rp_filter:0\neth0.7/rp_filter:1\nin 4026532414\n"
      new: "lo/rp_filter:0\neth0.7/rp_filter:1\nin 4026532414\nbond0/rp_filter:1\ndocker0/rp_filter:2\nkube-bridge/rp_filter:0\n"
  facts:
    - 'namespaces.4026531840.strict = ["eth0.7"]'
    - 'namespaces.4026531840.loose = []'
    - 'namespaces.4026532414.loose = ["bond0", "docker0", "eth0", "kube-bridge"]'
strict-under-loose-1:
  case: rp-filter/recordings/strict-under-loose
  facts:
    - 'namespaces.4026532366.loose = ["a0", "b0"]'
