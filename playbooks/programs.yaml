name: programs
title: Expected programs
description: Are the programs that the inventory expects running, with a high enough file descriptor limit?
on_request: true  # also runs on hosts for which the inventory has expectations
expects:
  programs: {type: list, description: "programs or services that must be running on the host, such as `[sshd, nginx]`"}
  open_files: {type: map, of: integer, min: 1, description: "the minimum file descriptor limit of each program, such as `{nginx: 65536}`"}
probes: [programs]

findings:
  - id: program-missing
    title: Expected program is not running
    keywords: [process down, not running]
    each: expect.programs
    as: name
    let:
      switched_off: name in programs.switched_off
    # The kernel truncates a script's name to 15 characters.
    when: >-
      !programs.running.exists(p, p.container == "" && p.pod == "" && (p.name == name || p.unit == name
      || p.unit == name + ".service" || p.name.size() == 15 && name.startsWith(p.name)))
    severity:
      critical: "!switched_off"
      else: warning
    scope: {program: name}
    summary:
      - when: switched_off
        text: "{name} is not running, and its unit is {programs.switched_off[name]}"
      - text: "{name} is not running"
    impact: "{name} is not running"
    resolved: "{name} is running again"
    cause:
      - when: switched_off
        text: Its unit is {programs.switched_off[name]}, probably on purpose, but the inventory still expects it.
      - when: name in programs.failures
        text: Its service has failed. It {programs.failures[name].reason}.
      - text: No running process or service has this name.
    explanation: >-
      The inventory expects {name} to be running on this host, but no matching process or service was found. The program
      has exited, was never started, or runs under a different name.
    evidence:
      running:
        value: programs.running.filter(p, p.container == "" && p.pod == "").map(p, p.processes).sum()
        label: Other processes
    inspect:
      - run: ps -eo pid,user,comm | grep -F -- {name}
    fixes:
      - when: "!switched_off && !(name in programs.failures && programs.failures[name].persists)"
        steps:
          - service.restart: {unit: "{name}"}
    manual_steps:
      - text: Check why the program stopped
        command: show services {name}
        run: systemctl status {name}
      - text: Read its log
        command: tail {name}
        run: journalctl -u {name} -n 50
    explains: [service-down]
    notes:
      - "A program that runs only inside a container is reported as missing."
      - If the program is no longer needed, remove it from `expect.programs`.
    sources: [https://man7.org/linux/man-pages/man5/proc_pid_comm.5.html]

  - id: program-file-limit
    title: File descriptor limit is too low
    keywords: [ulimit, nofile, LimitNOFILE]
    each: expect.open_files
    as: [name, files]
    let:
      processes: >-
        programs.running.filter(p, p.name == name || p.unit == name || p.unit == name + ".service"
        || p.name.size() == 15 && name.startsWith(p.name))
      low: processes.filter(p, p.container == "" && p.pod == "" && p.open_files < files)
    when: low.size() > 0
    severity: warning
    scope: {program: name}
    summary: "{name} has a limit of {low[0].open_files} file descriptors, but the inventory expects {files}"
    impact: "{name} is limited to {low[0].open_files} file descriptors"
    resolved: "{name} can open {files} file descriptors"
    cause: Its processes have a limit of {low[0].open_files} file descriptors.
    explanation: >-
      Each connection uses a file descriptor. At the limit (RLIMIT_NOFILE), accept() fails with "Too many open files".
      Either the process was started before the limit was raised, or its service does not set the limit.
    evidence:
      allowed: {value: "low[0].open_files", label: Limit, unit: file descriptors}
      expected: {value: files, label: Expected, unit: file descriptors}
      processes: {value: "low.map(p, p.processes).sum()", label: Processes}
      user: {value: "low[0].user", label: User}
      running_seconds: {value: "low[0].seconds", label: Age of the oldest process, unit: seconds}
      newest_seconds: {value: "low[0].newest", label: Age of the newest process, unit: seconds}
    inspect:
      - run: prlimit --pid {low[0].pid} --nofile
    manual_steps:
      - when: low[0].unit.endsWith(".service")
        text: Set LimitNOFILE={files}, and restart the service
        run: systemctl edit {low[0].unit}
      - text: Until you can restart the service, raise the running process's limit
        run: "prlimit --pid {low[0].pid} --nofile={files}: 2>/dev/null || prlimit --pid {low[0].pid} --nofile={files}"
    notes:
      - A process that is close to its limit right now is reported as `fd-near-limit`, which needs no inventory entry.
    sources: [https://man7.org/linux/man-pages/man2/getrlimit.2.html]
