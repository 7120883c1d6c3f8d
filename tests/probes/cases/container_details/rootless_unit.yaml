text: |
  store pid=30 software=redis cgroup=/user.slice/user-1000.slice/user@1000.service/app.slice/queue.service/libpod-payload-abababababababababababababababababababababababababababababababab
  container engine=1000 pid=30 parent=29 started=500 persists= id=abababababababababababababababababababababababababababababababab name=queue
  monitor pid=29 cgroup=/user.slice/user-1000.slice/user@1000.service/app.slice/queue.service/runtime
  unit manager=1000 name=queue.service MainPID=29 ActiveState=active dependent=shop.target dependent=stopped.service
  unit manager=1000 name=shop.target ActiveState=active dependent=worker.service
  unit manager=1000 name=worker.service ActiveState=active
  unread
facts:
  containers.0.stores: [redis]
  containers.0.supervisors.0.role: monitor
  containers.0.supervisors.0.uid: 1000
  containers.0.supervisors.0.dependents: [shop.target, worker.service]
unseen: could not be read completely
