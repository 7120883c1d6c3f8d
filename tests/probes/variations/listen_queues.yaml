a-quick-server-1:
  case: a-quick-server
  edits:
    - old: "waits 80 129 2.00 129 0 1700"
      new: "waits 81 129 2.00 129 0 1700"
    - reading: 1
      old: "waits 81 129 2.00 129 0 1700"
      new: "0 81 129 2.00 129 0 1700"
  facts:
    - '(outcome) = "refused"'
a-quick-server-2:
  case: a-quick-server
  edits:
    - old: "waits 80 129 2.00 129 0 1700"
      new: "waits 81 129 2.00 129 0 1700"
  facts:
    - 'listeners.0.wait = null'
    - 'listeners.1.wait = 0.0'
a-slow-server-1:
  case: a-slow-server
  edits:
    - old: "waits 80 600 2.00 600 588 61000"
      new: "waits 80 600 2.00 599 588 61000"
    - reading: 1
      old: "waits 80 600 2.00 599 588 61000"
      new: "waits 80 600 2.02 599 588 61000"
  facts:
    - 'listeners.0.wait = 63.0'
    - 'listeners.0.accepted_per_second = 5.9'
a-slow-server-2:
  case: a-slow-server
  edits:
    - old: "waits 80 600 2.00 600 588 61000"
      new: "waits 80 600 2.00 599 588 61000"
  facts:
    - 'listeners.0.wait = 63.0'
a-slow-server-3:
  case: a-slow-server
  edits:
    - reading: 1
      old: "600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d49)"
      new: "600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,drops)"
    - old: "600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,drops)\nwaits 80 600 2.00 600 588 61000\n"
      new: "600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,drops)\nwaits 80 600 2.1 600 588 61000\n600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,drops)\nwaits 80 600 2.00 600 588 61000\n"
  facts:
    - '(outcome) = "refused"'
a-slow-server-4:
  case: a-slow-server
  edits:
    - reading: 1
      old: "600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d49)"
      new: "600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,drops)"
    - old: "waits 80 600 2.00 600 588 61000"
      new: "waits 80 600 0.00 600 588 61000"
  facts:
    - 'listeners.0.drops = null'
    - 'listeners.0.dropped_per_second = null'
    - 'listeners.0.accepted_per_second = 1200.0'
    - 'listeners.0.wait = 61.0'
a-slow-server-5:
  case: a-slow-server
  edits:
    - reading: 1
      old: "600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d49)"
      new: "600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,drops)"
    - reading: 1
      old: "waits 80 600 2.00 600 588 61000\n"
      new: "waits 80 600 2.00 600 588 61000\nwaits 80 1800 2.00 1800 588 61000\n"
  facts:
    - 'listeners.0.drops = null'
    - 'listeners.0.dropped_per_second = null'
    - 'listeners.0.wait = 61.0'
a-slow-server-6:
  case: a-slow-server
  edits:
    - reading: 1
      old: "600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d49)"
      new: "600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,drops)"
    - reading: 1
      old: "waits 80 600 2.00 600 588 61000\n"
      new: "waits 80 600 2.00 600 588 61000\nwaits 80 600 2.00 600 1764 61000\n"
  facts:
    - 'listeners.0.drops = null'
    - 'listeners.0.dropped_per_second = null'
    - 'listeners.0.accepted_per_second = 0.0'
a-slow-server-7:
  case: a-slow-server
  edits:
    - reading: 1
      old: "600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d49)"
      new: "600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,drops)"
  facts:
    - 'listeners.0.drops = null'
    - 'listeners.0.dropped_per_second = null'
valid-1:
  case: certificates/recordings/valid
  facts:
    - 'listeners.0.dropped_per_second = null'
    - 'listeners.0.netns_label = "host"'
    - 'listeners.0.server.loses_netns = false'
    - 'skipped = []'
valid-2:
  case: certificates/recordings/valid
  edits:
    - unknown: "netns"
  facts:
    - '(outcome) = "no evidence"'
drop-counter-wrapped-1:
  case: drop-counter-wrapped
  edits:
    - old: "in 4026532414 102.00\n"
      new: "in 4026532414 102.00\n0 128 0.0.0.0:81 0.0.0.0:* ino:7 sk:3 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)\n"
  facts:
    - 'listeners.# = 2'
    - 'listeners.1.netns = "4026532414"'
    - 'listeners.0.local = "0.0.0.0:80"'
overflow-1:
  case: kubernetes/recordings/overflow
  facts:
    - 'listeners.7.clients = ["shop/visitors-7ddc58698d-b2x66"]'
    - 'listeners.0.clients = []'
later-looks-are-narrower-1:
  case: later-looks-are-narrower
  edits:
    - reading: 1
      old: "in 4026532414"
      new: "in 40265324140"
  facts:
    - 'listeners.# = 3'
    - 'listeners.1.recv_q = 2'
    - 'listeners.1.peak = 4'
healthy-1:
  case: listen-queue/recordings/healthy
  facts:
    - 'listeners.0.pid = 8'
healthy-2:
  case: listen-queue/recordings/healthy
  edits:
    - old: "0      511    0.0.0.0:80 0.0.0.0:* ino:3123687 sk:a53c cgroup:/ <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)\n"
      new: "1      511    1.1.1.1:80 1.1.1.1:* ino:3123687 sk:a53c cgroup:/ <-> skmem:(r1,rb131072,t1,tb16384,f1,w1,o1,bl1,d1)\n0      511    0.0.0.0:80 0.0.0.0:* ino:3123687 sk:a53c cgroup:/ <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)\n"
  facts:
    - 'listeners.# = 2'
    - 'listeners.0.peak = 1'
    - 'listeners.1.dropped_per_second = 0.333'
healthy-3:
  case: listen-queue/recordings/healthy
  edits:
    - unknown: "socket_fds"
  facts:
    - 'listeners.0.pid = 0'
    - 'listeners.0.process = ""'
    - 'listeners.0.server.loses_netns = true'
history-1:
  case: listen-queue/recordings/history
  edits:
    - old: "in 4026532301\n"
      new: "in 4026532301\nLISTEN 0      90000  *:443 *:* ino:12 sk:2 <->\n"
  facts:
    - 'listeners.# = 2'
    - 'listeners.1.netns = "4026532301"'
    - 'listeners.1.unit = "web"'
overflow-application-1:
  case: listen-queue/recordings/overflow-application
  facts:
    - 'listeners.0.dropped_per_second = 230.233'
    - 'listeners.0.server.loses_netns = true'
overflow-application-2:
  case: listen-queue/recordings/overflow-application
  edits:
    - reading: 2
      old: "waits 80 129 3.00 129 0 900\n"
      new: "waits 80 129 0.00 129 0 900\nwaits 80 129 3.00 129 0 900\n"
  facts:
    - '(outcome) = "parsed"'
overflow-application-3:
  case: listen-queue/recordings/overflow-application
  edits:
    - unknown: "socket_fds"
  facts:
    - 'listeners.0.pid = 0'
    - 'listeners.0.process = ""'
    - 'listeners.0.server.loses_netns = false'
reuseport-1:
  case: reuseport
  edits:
    - old: "LISTEN 0      90000  *:443 *:* ino:11 sk:1 <->"
      new: " 0      90000  *:443 *:* ino:11 sk:1 <->"
  facts:
    - '(outcome) = "parsed"'
healthy-4:
  case: syn-flood/recordings/healthy
  edits:
    - old: "\n"
      new: "\n4      3      127.0.0.1:8080 0.0.0.0:* ino:452086 sk:1051 cgroup:/ <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d49)\n"
  facts:
    - '(outcome) = "refused"'
waits-that-were-not-read-1:
  case: waits-that-were-not-read
  edits:
    - old: "0 128 0.0.0.0:81 0.0.0.0:* ino:7 sk:3 <->"
      new: "13 128 0.0.0.0:81 0.0.0.0:* ino:7 sk:3 <->"
    - old: "13 128 0.0.0.0:81 0.0.0.0:* ino:7 sk:3 <->"
      new: "12 128 0.0.0.0:81 0.0.0.0:* ino:7 sk:3 <->"
  facts:
    - 'listeners.1.recv_q = 612'
    - 'listeners.1.peak = 612'
    - 'listeners.1.wait = 0.0'
waits-that-were-not-read-2:
  case: waits-that-were-not-read
  edits:
    - old: "0 128 0.0.0.0:81 0.0.0.0:* ino:7 sk:3 <->"
      new: "13 128 0.0.0.0:81 0.0.0.0:* ino:7 sk:3 <->"
  facts:
    - 'listeners.1.recv_q = 613'
    - 'listeners.1.wait = null'
