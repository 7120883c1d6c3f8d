console-1:
  case: console
  edits:
    - old: "-- 30 /etc/keepalived/a.log\n"
      new: "-- <n> /etc/keepalived/a.log\n"
      copies: 120
    - old: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)\nfrom Sat Nov 21 15:20:22 2026: Running on Linux 6.18.\nSat Nov 21 15:20:22 2026: Starting VRRP child process, pid=33\nSat Nov 21 15:20:22 2026: (VI_1) Entering BACKUP STATE (init)"
      new: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)\nfrom Sat Nov 21 15:20:22 2026: Running on Linux 6.18.\nSat Nov 21 15:20:22 2026: Starting VRRP child process, pid=33\nSat Nov 21 15:20:22 2026: () Entering BACKUP STATE (init)"
  facts:
    - '(outcome) = "no evidence"'
console-2:
  case: console
  edits:
    - old: "-- 30 /etc/keepalived/a.log\n"
      new: "-- <n> /etc/keepalived/a.log\n"
      copies: 120
    - old: "Sat Nov 21 15:20:22 2026: Startup complete\nSat Nov 21 15:20:22 2026: VRRP_Script(tracked) succeeded\n-- 100 /etc/keepalived/a.log\n-- 101 /etc/keepalived/a.log\n"
      new: "Sat Nov 21 15:20:22 2026: Startup complete\nSat Nov 21 15:20:22 2026: VRRP_Script(tracked) succeeded\n-- 300 /etc/keepalived/a.log\n-- 101 /etc/keepalived/a.log\nSat Nov 21 15:20:22 2026: Startup complete\nSat Nov 21 15:20:22 2026: VRRP_Script(tracked) succeeded\n-- 100 /etc/keepalived/a.log\n-- 101 /etc/keepalived/a.log\n"
  facts:
    - '(outcome) = "no evidence"'
console-3:
  case: console
  edits:
    - old: "-- 30 /etc/keepalived/a.log\n"
      new: "-- <n> /etc/keepalived/a.log\n"
      copies: 120
  facts:
    - '(outcome) = "no evidence"'
console-4:
  case: console
  edits:
    - old: "-- 30 /etc/keepalived/a.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)\nfrom Sat Nov 21 15:20:22 2026: Running on Linux 6.18.\nSat Nov 21 15:20:22 2026: Starting VRRP child process, pid=30"
      new: "-- 30 /etc/keepalived/a.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)\nfrom Sat Nov 21 15:20:22 2026: Running on Linux 6.18.\nSat Nov 0 15:20:22 2026: Starting VRRP child process, pid=30"
  facts:
    - '(outcome) = "parsed"'
console-5:
  case: console
  edits:
    - old: "Sat Nov 21 15:20:22 2026: Startup complete"
      new: "Sat Startup 21 15:20:22 2026: Startup complete"
    - old: "now 1795274427 +0000\n"
      new: "-- 33 /etc/keepalived/b.log\n"
  facts:
    - '(outcome) = "refused"'
console-6:
  case: console
  edits:
    - old: "Sat Nov 21 15:20:22 2026: Startup complete"
      new: "Sat Startup 21 15:20:22 2026: Startup complete"
  facts:
    - '(outcome) = "parsed"'
console-7:
  case: console
  edits:
    - old: "now 1795274427 +0000\n"
      new: "now 1795274428 +0000\nnow 1795274427 +0000\n"
  facts:
    - '(outcome) = "refused"'
pair-in-namespaces-1:
  case: vrrp/recordings/pair-in-namespaces
  facts:
    - 'routers.# = 2'
    - 'routers.0.state = "MASTER"'
    - 'routers.0.cause = ""'
    - 'routers.1.state = ""'
    - 'routers.0.late = 0'
    - 'routers.0.longest_stall = 0.0'
    - 'routers.0.checks = []'
    - 'routers.0.link_changes = 0'
    - 'routers.0.refused = 0'
    - 'routers.0.rivals = []'
pair-in-namespaces-2:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "-- 30 /etc/keepalived/a.log"
      new: "-- 0 /etc/keepalived/a.log"
  facts:
    - 'routers.0.state = ""'
pair-in-namespaces-3:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "-- 30 /etc/keepalived/a.log"
      new: "-- 22 /etc/keepalived/a.log"
    - old: "Sat Nov 21 15:20:22 2026: Startup complete\n"
      new: "Sat Nov 21 15:20:22 2026: Startup complete\n-- 30 /etc/keepalived/a.log\n"
  facts:
    - 'reaches = 0.0'
    - 'routers.0.moves = 1'
    - 'routers.0.cause = "check"'
pair-in-namespaces-4:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)\nfrom Sat Nov 21 15:20:22 2026: Running on Linux 6.18.\nSat Nov 21 15:20:22 2026: Starting VRRP child process, pid=33\nSat Nov 21 15:20:22 2026: (VI_1) Entering BACKUP STATE (init)"
      new: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)\nfrom Sat Nov 21 15:20:22 2026: Running on Linux 6.18.\nSat Nov 21 15:20:22 2026: Starting VRRP child process, pid=33\nSat Nov 21 15:20:22 2026: (VI_1) Entering BACKUP STATE (xx)"
    - old: "Sat Nov 21 15:20:22 2026: (VI_1) Entering BACKUP STATE (xx)"
      new: "Sat Nov 21 15:20:20 2026: (VI_1) Entering BACKUP STATE (xx)"
  facts:
    - 'routers.1.state = "BACKUP"'
    - 'routers.1.moves = 1'
    - 'routers.1.cause = "unknown"'
pair-in-namespaces-5:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)\nfrom Sat Nov 21 15:20:22 2026: Running on Linux 6.18.\nSat Nov 21 15:20:22 2026: Starting VRRP child process, pid=33\nSat Nov 21 15:20:22 2026: (VI_1) Entering BACKUP STATE (init)"
      new: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)\nfrom Sat Nov 21 15:20:22 2026: Running on Linux 6.18.\nSat Nov 21 15:20:22 2026: Starting VRRP child process, pid=33\nSat Nov 21 15:20:22 2026: (VI_1) Entering BACKUP STATE (xx)"
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\n"
      new: "-- 33 /etc/keepalived/b.log\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n"
  facts:
    - 'routers.0.state = ""'
    - 'routers.1.state = "MASTER"'
pair-in-namespaces-6:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)\nfrom Sat Nov 21 15:20:22 2026: Running on Linux 6.18.\nSat Nov 21 15:20:22 2026: Starting VRRP child process, pid=33\nSat Nov 21 15:20:22 2026: (VI_1) Entering BACKUP STATE (init)"
      new: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)\nfrom Sat Nov 21 15:20:22 2026: Running on Linux 6.18.\nSat Nov 21 15:20:22 2026: Starting VRRP child process, pid=33\nSat Nov 21 15:20:22 2026: (VI_1) Entering BACKUP STATE (xx)"
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Receive advertisement timeout\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Receive advertisement timeout\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Receive advertisement timeout\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
  facts:
    - 'reaches = 5.0'
    - 'routers.1.state = "MASTER"'
    - 'routers.1.last_move = 2.0'
    - 'routers.1.last_late = 2.0'
    - 'routers.1.cause = "adverts"'
    - 'routers.1.moves = 1'
pair-in-namespaces-7:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
    - old: "-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)\nfrom Sat Nov 21 15:20:22 2026: Running on Linux 6.18."
      new: "-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)\nfrom Sat Nov 21 1048576:20:22 2026: Running on Linux 6.18."
  facts:
    - 'reaches = 5.0'
    - 'routers.1.state = "MASTER"'
    - 'routers.1.cause = "adverts"'
pair-in-namespaces-8:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
    - old: "-- 28 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2"
      new: "-- 28 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:3 2026: Starting Keepalived v2"
  facts:
    - 'reaches = 5.0'
    - 'routers.1.state = "MASTER"'
    - 'routers.1.cause = "adverts"'
pair-in-namespaces-9:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
    - old: "-- 30 /etc/keepalived/a.log"
      new: "-- 0 /etc/keepalived/a.log"
  facts:
    - 'reaches = 5.0'
    - 'routers.0.state = ""'
pair-in-namespaces-10:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
    - old: "-- 30 /etc/keepalived/a.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived v2.2.7 (01/16,2022)"
      new: "-- 30 /etc/keepalived/a.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:22 2026: Starting Keepalived name.2.7 (01/16,2022)"
  facts:
    - 'reaches = 5.0'
    - 'routers.1.state = "MASTER"'
pair-in-namespaces-11:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
    - old: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2"
      new: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 1: Starting Keepalived v2"
  facts:
    - 'reaches = 0.0'
    - 'routers.1.state = "MASTER"'
pair-in-namespaces-12:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
    - old: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2"
      new: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v20"
  facts:
    - 'reaches = 5.0'
    - 'routers.1.state = "MASTER"'
    - 'routers.1.moves = 1'
pair-in-namespaces-13:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
    - old: "Sat Nov 21 15:20:22 2026: Starting VRRP child process, pid=30"
      new: "Sat Nov 21 5:20:22 2026: Starting VRRP child process, pid=30"
  facts:
    - 'reaches = 5.0'
    - 'routers.1.state = "MASTER"'
    - 'routers.1.cause = "adverts"'
pair-in-namespaces-14:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
    - old: "Sat Nov 21 15:20:22 2026: VRRP_Script(tracked) succeeded"
      new: "Sat Nov 21 15:20:21 2026: VRRP_Script(tracked) succeeded"
  facts:
    - 'reaches = 5.0'
    - 'routers.1.state = "MASTER"'
pair-in-namespaces-15:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
    - old: "Sat Nov 21 15:20:22 2026: VRRP_Script(tracked) succeeded\nSat Nov 21 15:20:25 2026: (VI_1) Receive advertisement timeout\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n"
      new: "-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\nSat Nov 21 15:20:22 2026: VRRP_Script(tracked) succeeded\nSat Nov 21 15:20:25 2026: (VI_1) Receive advertisement timeout\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n"
  facts:
    - 'reaches = 5.0'
    - 'routers.0.state = ""'
pair-in-namespaces-16:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Receive advertisement timeout"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Receive VI_1 timeout"
  facts:
    - 'reaches = 5.0'
    - 'routers.1.state = "MASTER"'
    - 'routers.1.cause = "adverts"'
pair-in-namespaces-17:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
    - old: "now 1795274427 +0000"
      new: "now 1795274427 +0022"
  facts:
    - 'routers.1.state = "MASTER"'
pair-in-namespaces-18:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 33 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE\n-- 1 /etc/keepalived/b.log\nfrom Sat Nov 21 15:20:22 2026: Starting Keepalived v2\n"
  facts:
    - 'reaches = 5.0'
    - 'routers.1.state = "MASTER"'
pair-in-namespaces-19:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Receive advertisement timeout\n"
      new: "Nov 21 16:20:00 gw-1 Keepalived_vrrp[25]: (VI_1) Entering MASTER STATE\n"
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Receive advertisement timeout"
      new: "Sat Nov 21 15:20:21 2026: (VI_1) Receive advertisement timeout"
  facts:
    - 'routers.0.late = 1'
    - 'routers.0.last_late = 6.0'
pair-in-namespaces-20:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Receive advertisement timeout\n"
      new: "Nov 21 16:20:00 gw-1 Keepalived_vrrp[25]: (VI_1) Entering MASTER STATE\n"
    - old: "Sat Nov 21 15:20:25 2026: (VI_1) Receive advertisement timeout\nSat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE"
      new: "Sat Nov 21 15:20:25 2026: (VI_1) Receive advertisement timeout\nSat Nov 21 15:20:25 2026: (VI_79) Entering MASTER STATE"
  facts:
    - 'routers.0.state = ""'
pair-in-namespaces-21:
  case: vrrp/recordings/pair-in-namespaces
  edits:
    - old: "now 1795274427 +0000"
      new: "now 64 +0000"
    - old: "-- 33 /etc/keepalived/b.log\n"
      new: "-- 33 /etc/keepalived/b.log\nNov 21 16:20:00 gw-1 Keepalived_vrrp[25]: (VI_1) Entering MASTER STATE\n"
  facts:
    - 'routers.1.state = "MASTER"'
    - 'routers.1.moves = 0'
