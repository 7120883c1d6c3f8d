about: units from systemd, and processes by their cgroup; a container's process does not belong to the unit that runs the container
text: |+
  manager systemd
  Id=nginx.service
  ActiveState=active
  MainPID=812
  NRestarts=3
  InvocationID=7a7c1cdd2a0a4e1c8c5c1a7ddc7cb0b1

  Id=keepalived.service
  ActiveState=failed
  MainPID=0
  InvocationID=

  ---
  /proc/812/cgroup:0::/system.slice/nginx.service
  /proc/813/cgroup:0::/system.slice/nginx.service
  /proc/901/cgroup:0::/system.slice/system-getty.slice/getty@tty1.service
  /proc/1500/cgroup:0::/user.slice/user-1000.slice/user@1000.service/app.slice/foot.service
  /proc/2000/cgroup:1:name=systemd:/system.slice/containerd.service/kubepods-burstable-podff49d0be_16b7_4a49_bb9e_8ec1f1f4e27f.slice:cri-containerd:0f99ad5f45163ed14ab8eaf92ed34bb4a631d007f8755a7d79be614bcb0df0ef
facts:
  manager: systemd
  units.nginx.service: {name: nginx.service, active: true, main_pid: 812, invocation: 7a7c1cdd2a0a4e1c8c5c1a7ddc7cb0b1, started: 0, can_reload: null, refuses_restart: false, kills_children: true, starts_unchecked: false, stopping: false, restarts: 3, starting: false}
  units.keepalived.service: {name: keepalived.service, active: false, main_pid: 0, invocation: "", started: 0, can_reload: null, refuses_restart: false, kills_children: true, starts_unchecked: false, stopping: false, restarts: null, starting: false}
  of_pid: {"812": nginx.service, "813": nginx.service, "901": getty@tty1.service}
