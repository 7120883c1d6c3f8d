about: the host, a pod named by the kubelet's log files, a docker container, and a namespace without a known owner
text: |+
  total 4
  unread 77 
  4026531840 1 210
  4026532414 501 3
  4026532500 601 1
  4026532600 701 2

  /proc/1/stat:1 (systemd) S 0 1 1 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 1 0 13 1 2
  /proc/1/cgroup:0::/init.scope
  /proc/501/stat:501 (pause) S 1 1 1 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 1 0 9001 1 2
  /proc/501/cgroup:0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod121157b5_c67d_4c3e_9052_cb27bbb711fb.slice/cri-containerd-1cd3449e930b8a28c7595240fa32ba20c84f36d059e5fbe63104ad40057992d1.scope
  /proc/601/stat:601 (a) b) (c) S 1 1 1 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 1 0 9002 1 2
  /proc/601/cgroup:0::/system.slice/docker-ba7b10d15d16e10e3de7a2dcd408a3d971169ae303f46cfad4c5453c6326fee2.scope
  /proc/701/stat:701 (qemu) S 1 1 1 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 1 0 9003 1 2
  /proc/701/cgroup:0::/
  /proc/77/stat:77 (defunct) Z 1 1 1 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 1 0 9003 1 2
  /proc/self/mountinfo:600 25 0:4 net:[4026532900] /run/netns/blue rw shared:300 - nsfs nsfs rw
  /proc/self/mountinfo:601 25 0:4 net:[4026532414] /run/netns/cni-1 rw shared:301 - nsfs nsfs rw
  /proc/self/mountinfo:602 25 0:4 mnt:[4026532415] /run/snapd/ns/x.mnt rw shared:302 - nsfs nsfs rw

  web-0_shop_web-5dd96d5394ca930a854a390ea46f7515a8bc930123eb3251ba20f2708a38fc61.log

  shop_web-0_121157b5-c67d-4c3e-9052-cb27bbb711fb
facts:
  namespaces.4026531840.host: true
  namespaces.4026531840.label: host
  namespaces.4026531840.processes: 210
  namespaces.4026532414.pod: shop/web-0
  namespaces.4026532414.container: 1cd3449e930b
  namespaces.4026532414.container_runtime: containerd
  namespaces.4026532414.label: shop/web-0
  namespaces.4026532414.start_time: 9001
  namespaces.4026532500.process: a) b) (c
  namespaces.4026532500.container: ba7b10d15d16
  namespaces.4026532500.container_runtime: docker
  namespaces.4026532500.label: ba7b10d15d16
  namespaces.4026532600.label: net:[4026532600]
  namespaces.4026532600.host: false
  pinned: ["4026532900"]
  named: {blue: "4026532900", cni-1: "4026532414"}
  files: {"4026532900": /run/netns/blue, "4026532414": /run/netns/cni-1}
