name: programs
title: Expected programs
about: Do the programs run that the inventory expects, and may they open as many files as they need?
on_request: true  # and where the inventory expects something: other hosts need not list their processes
expects:
  programs: {type: list, about: "programs or services that must run on the host, such as `[sshd, nginx]`"}
  open_files: {type: map, of: integer, min: 1, about: "how many files each process must be able to open, such as `{nginx: 65536}`"}
probes: [programs]

findings:
  - id: program-missing
    title: Expected program does not run
    each: expect.programs
    as: name
    # of the name of a script, the kernel keeps 15 characters
    when: >-
      !programs.running.exists(p, p.container == "" && p.pod == "" && (p.name == name || p.unit == name
      || p.unit == name + ".service" || p.name.size() == 15 && name.startsWith(p.name)))
    severity: critical
    scope: {program: name}
    evidence:
      running: programs.running.filter(p, p.container == "" && p.pod == "").map(p, p.processes).sum()
    say: "{name} does not run"
    because: >-
      The inventory expects {name} on {host.name}, and no process of the host has this name or belongs to a service of
      it. It has ended, was never started, or has another name there.
    harm: "whoever needs {name} is not served"
    relief: "{name} runs again"
    short: No process has this name, and none belongs to a service of this name.
    units:
      running: {label: Other processes}
    by_hand:
      - say: See why it ended
        run: "systemctl status {name}"
      - say: Read its log
        run: "journalctl -u {name} -n 50"
    looks_like:
      - "A program in a container: only those of the host itself count."
      - "A program that is not needed there any more: take it out of `expect.programs`."
    sources: [https://man7.org/linux/man-pages/man5/proc_pid_comm.5.html]

  - id: program-file-limit
    title: Program may open too few files
    each: expect.open_files
    as: [name, files]
    let:
      low: >-
        programs.running.filter(p, p.container == "" && p.pod == "" && (p.name == name || p.unit == name
        || p.unit == name + ".service" || p.name.size() == 15 && name.startsWith(p.name)) && p.open_files < files)
    when: low.size() > 0
    severity: warning
    scope: {program: name}
    evidence:
      allowed: low[0].open_files
      expected: files
      processes: low.map(p, p.processes).sum()
      user: low[0].user
      running_seconds: low[0].seconds
      newest_seconds: low[0].newest
    say: "{name} may open {low[0].open_files} files, and {files} are expected"
    because: >-
      Each connection is an open file. At the limit, the program accepts no more of them ("Too many open files"). It was
      started with the old limit, or its service does not set the new one.
    harm: "{name} will refuse clients beyond {about(low[0].open_files)} connections"
    relief: "{name} may open {files} files"
    short: "Its processes were started with a limit of {low[0].open_files} open files."
    units:
      allowed: {label: Allowed, unit: files}
      expected: {label: Expected, unit: files}
      processes: {label: Processes}
      user: {label: Run as}
      running_seconds: {label: Running for, unit: seconds}
      newest_seconds: {label: The newest for, unit: seconds}
    by_hand:
      - say: '{low[0].unit.endsWith(".service") ? "Set LimitNOFILE=" + string(files) + ", and restart the service" : ""}'
        run: "systemctl edit {low[0].unit}"
      - say: Until it is restarted with the new limit, raise that of the running process
        run: >-
          prlimit --pid {low[0].pid} --nofile={files}: 2>/dev/null || prlimit --pid {low[0].pid} --nofile={files}
    looks_like:
      - "A program that is near its limit now: `fd-near-limit` finds it without the inventory."
    sources: [https://man7.org/linux/man-pages/man2/getrlimit.2.html]
