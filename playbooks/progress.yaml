name: progress
title: Stalled processes
description: Has a process stopped accepting or reading on a TCP, UDP or unix socket?
probes: [left_open]

findings:
  - id: process-stalled
    title: Process is making no progress
    keywords: [hung, stuck, deadlock, stopped reading]
    each: >-
      left_open.watched && (left_open.not_read == "" || size(left_open.stalled) > 0) ? left_open.stalled
      : left_open.watched ? unknown(left_open.not_read)
      : not_applicable("the host's gate or recording predates this check")
    as: q
    let:
      same_program: left_open.stalled.filter(s, s.has_clients_waiting && s.netns == q.netns && s.process == q.process)
      # One finding for the sockets of a process, and for the workers that share a port.
      siblings: same_program.filter(s, s.pid == q.pid || s.address == q.address || q.port != 0 && s.port == q.port)
      is_listener: q.kind.endsWith("listener")
      # Someone may have paused a command such as `curl | less`.
      is_command: q.kind.endsWith("outgoing") && q.owner.kind == "process"
      # A server at its own connection limit would fill up again, as in `server-at-own-limit`.
      at_own_limit: >-
        is_listener && q.accepted > 0 && (q.accepted % 50 == 0 || q.accepted % 64 == 0
        || q.accepted < 50 && q.accepted % 10 == 0)
      restart_helps: q.certain && q.obstacle in ["", "stopped"] && !at_own_limit
    # Without a restart to propose, `unix-queue-full` says as much, whatever the socket's name.
    where: >-
      q.has_clients_waiting && q.inode == siblings[0].inode
      && (q.kind != "unix-listener" || q.owner.restart != "" || q.growing)
    when: q.waiting > 0
    whole: false
    severity:
      critical: q.certain && q.obstacle != "peer" && !is_command
      warning: "!is_command"
      else: info
    scope: {netns: q.netns, process: q.process, socket: q.address, pid: q.pid}
    summary:
      - when: q.certain
        text: "{q.process}[{q.pid}] in {q.netns_label} has stopped {q.activity}"
      - text: "{q.process}[{q.pid}] in {q.netns_label} is behind in {q.activity}"
    impact:
      - {when: "!q.certain", text: "{q.owner.name} is not keeping up"}
      - {when: is_listener, text: "{q.owner.name} has stopped accepting connections"}
      - {when: q.kind == "udp", text: "{q.owner.name} has stopped reading UDP :{q.port}"}
      - {when: q.serving, text: "{q.owner.name} has stopped reading some connections"}
      - text: "{q.owner.name} has stopped reading"
    resolved: "{q.owner.name} is making progress again"
    cause:
      - when: "!q.certain"
        text: The queue of {q.address} did not shrink in {int(q.seconds)} s.
      - when: is_listener
        text: It accepted nothing on {q.address} in {int(q.seconds)} s, with {plural(q.waiting, "connection")} waiting.
      - when: q.kind == "unix-datagram"
        text: It read none of the datagrams waiting at {q.address} in {int(q.seconds)} s.
      - text: It read none of the {q.waiting} bytes waiting at {q.address} in {int(q.seconds)} s.
    explanation:
      - when: "!q.certain"
        text: >-
          The process may be slow or may have stopped. Either new arrivals could have hidden what it took from the
          queue, or it was waiting for a CPU.
      - when: q.obstacle == "peer"
        text: >-
          The process also has data that one of its peers is not taking. If it is waiting for that peer, the peer is the
          cause.
      - when: q.obstacle == "disk"
        text: One of its threads was in uninterruptible sleep (state D), which a restart does not end.
      - when: q.obstacle == "stopped"
        text: A signal or a debugger has stopped the process.
      - text: >-
          The socket is open, so the kernel keeps queuing for it, but the process took nothing from the queue. A larger
          buffer or backlog cannot help. The thread that serves the socket may have ended, be deadlocked, or be waiting
          for another server.
    present_only: A queue is only watched during the check.
    owner: q.owner
    evidence:
      sockets: {value: q.sockets, label: Stalled, unit: sockets, proves: true}
      waiting_connections: {value: "is_listener ? q.waiting : null", label: Waiting, unit: connections}
      unread_bytes: {value: "is_listener ? null : q.waiting", label: Unread, unit: bytes}
      watched_seconds: {value: q.seconds, label: Watched for, unit: seconds}
      longest_wait: {value: "q.longest_wait > 0 ? q.longest_wait : null", label: Longest wait, unit: seconds}
      protocol:
        value: 'q.kind.startsWith("unix") || q.kind.endsWith("outgoing") ? null : dyn(q.kind == "udp" ? "udp" : "tcp")'
        label: Protocol
      stalled: {value: "siblings.map(s, s.address).distinct().take(10)", label: Addresses}
    inspect:
      - run: ps -L -p {q.pid} -o tid,stat,pcpu,wchan:30,comm
    fixes:
      - when: restart_helps && q.owner.restart != ""
        steps:
          - restart: "{q.owner}"
            notes: >-
              What is waiting in the queue is lost, and so is the state that shows why it stalled: take a thread dump
              first if you need one. If it is waiting for another server, it will stall again.
    manual_steps:
      - when: q.obstacle == "peer"
        text: Find the peer that is not reading
        command: show connections pid={q.pid} send_q!=0 not listening
      - when: q.obstacle == "stopped"
        text: If a signal stopped it, resume it
        run: kill -CONT {q.pid}
      - when: at_own_limit
        text: It holds exactly {q.accepted} connections, so check its connection limit
      - text: Read its log
        command: tail {q.process}
      - when: restart_helps
        text: Take a thread dump if you need the reason, then restart it
    explains:
      - udp-receive-drops
      - unix-queue-full
      - accept-queue-overflow
      - accept-queue-slow
      - accept-queue-near-full
      - accept-queues-uneven
      - backlog-capped
      - clients-not-accepted
      - receiver-stalls
    notes:
      - >-
        A slow process is not reported. One accepted connection, read or close within five seconds counts as progress, so
        a server whose every request takes longer can look stalled.
      - >-
        A server that is not accepting while data moves on its open connections is busy or at a limit, and is reported as
        `clients-not-accepted`.
      - >-
        Podman, CRI-O, Docker and kube-proxy bind a published port only to reserve it, so they are not reported. If clients
        arrive there, a NAT rule is missing.
      - >-
        netdiag watches the host and 16 containers with traffic, and above 20,000 sockets only their TCP listeners. Unix
        sockets need the kernel's unix_diag.
    sources:
      - Recv-Q, bytes_received and lastrcv in ss(8); /proc/net/udp in proc_net(5)
