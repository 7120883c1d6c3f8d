name: clock
title: System clock
description: Is the system clock accurate and synchronized?
params:
  most:
    type: duration
    description: maximum offset from the time source
    default: 100ms
  apart:
    type: duration
    description: maximum offset from netdiag's clock
    default: 2s
probes: [clock]

findings:
  - id: clock-skewed
    title: Clock is skewed
    keywords: [NTP, chrony, time drift, clock skew]
    let:
      skew: 'clock.offset < 0.0 ? -clock.offset : clock.offset'
    when: 'clock.offset == null ? not_applicable("no time daemon reports an offset") : skew > double(params.most)'
    severity:
      critical: skew > 10.0 * double(params.most)
      else: warning
    scope: {clock: '"system"'}
    summary:
      - when: clock.offset > 0.0
        text: the clock is {skew} s ahead of {clock.source} ({clock.daemon})
      - text: the clock is {skew} s behind {clock.source} ({clock.daemon})
    impact:
      - when: skew >= 30.0
        text: clock skew may break logins and TLS validation
      - text: log timestamps are inaccurate
    resolved: the clock is accurate again
    cause:
      - when: clock.offset > 0.0
        text: The clock is {skew} seconds ahead of its time source.
      - text: The clock is {skew} seconds behind its time source.
    explanation: >-
      Clock skew can break certificate and token validation, leases, and the order of log entries across hosts. The time
      daemon slews the clock gradually by design. Stepping corrects it immediately, but running programs see the time
      jump.
    evidence:
      offset_seconds: {value: clock.offset, label: Offset, unit: seconds}
      source: {value: clock.source, label: Time source}
      daemon: {value: clock.daemon, label: Time daemon}
      stratum: {value: clock.stratum, label: Stratum}
      clocksource: {value: clock.clocksource, label: Kernel clocksource}
    inspect:
      - run: timedatectl status
    manual_steps:
      - when: clock.daemon == "chrony"
        text: Step the clock. Running programs will see the time jump
        run: chronyc makestep
      - when: clock.daemon == "timesyncd"
        text: Step the clock. Running programs will see the time jump
        run: systemctl restart systemd-timesyncd
      - when: clock.daemon == "ntp"
        text: Check the offset from each NTP server. ntpd steps the clock when it starts
        run: ntpq -pn
    explains: [clock-differs]
    notes:
      - After a boot or resume, the clock can be off for a few minutes until the daemon catches up.
    sources:
      - chronyc tracking, ntpq -p, timedatectl timesync-status

  - id: clock-unsynchronized
    title: Clock is not synchronized
    keywords: [NTP, chrony, timesyncd]
    when: >-
      clock.stopped_unit != ""
      || (clock.synchronized == null ? not_applicable("no time daemon is running or enabled") : !clock.synchronized)
    severity: warning
    scope: {clock: '"system"'}
    summary:
      - when: clock.stopped_unit != ""
        text: "{clock.stopped_unit}.service is enabled but not running"
      - text: "{clock.daemon} is running but is not synchronized to any time source"
    impact: no impact yet; the clock will drift
    resolved: the clock is synchronized again
    cause:
      - when: clock.stopped_unit != ""
        text: The time daemon ({clock.stopped_unit}.service) is enabled but not running.
      - text: The time daemon ({clock.daemon}) is running but is not synchronized to any NTP server.
    explanation:
      - when: clock.stopped_unit != ""
        text: Without a time daemon, the clock can drift by several seconds a week.
      - text: >-
          Either no NTP server is configured, or the time daemon cannot reach the servers or does not trust their time.
          Common causes are a firewall that blocks UDP port 123, server names that do not resolve, or servers that
          disagree. An unsynchronized clock can drift by several seconds a week.
    evidence:
      daemon: {value: clock.daemon, label: Time daemon}
      leap: {value: clock.leap, label: Leap status}
      stratum: {value: clock.stratum, label: Stratum}
      clocksource: {value: clock.clocksource, label: Kernel clocksource}
    inspect:
      - run: timedatectl status
    manual_steps:
      - when: clock.stopped_unit != ""
        text: Find out why the time daemon stopped, and start it
        command: show services {clock.stopped_unit}
      - when: clock.daemon == "chrony"
        text: Check which NTP servers are configured and reachable
        run: chronyc -n sources
      - when: clock.daemon == "ntp"
        text: Check which NTP servers are configured and reachable
        run: ntpq -pn
      - when: clock.daemon == "timesyncd"
        text: Check which NTP server is in use and whether it responds
        run: timedatectl timesync-status
      - when: clock.daemon != ""
        text: Allow UDP port 123 to those servers, or configure reachable ones
    explains: [clock-differs]
    notes:
      - Hosts without a time daemon are not reported, because they might get their time from a hypervisor or container host.
    sources:
      - chronyc tracking (Leap status), ntpq -p (no peer marked with *), /run/systemd/timesync/synchronized

  - id: clock-differs
    title: Clock differs from the netdiag server
    keywords: [time drift, clock skew]
    let:
      skew: 'clock.ahead < 0.0 ? -clock.ahead : clock.ahead'
      minimum_skew: skew - clock.within
    when: >-
      clock.ahead == null ? not_applicable("a recording has no reference time") : minimum_skew > double(params.apart)
    severity:
      critical: minimum_skew > 30.0
      else: warning
    scope: {clock: '"system"'}
    summary:
      - when: clock.ahead > 0.0
        text: the clock is {skew} s ahead of netdiag's (±{clock.within} s)
      - text: the clock is {skew} s behind netdiag's (±{clock.within} s)
    impact:
      - when: skew >= 30.0
        text: clock skew may break logins and TLS validation
      - text: log timestamps are inaccurate
    resolved: the clock is accurate again
    cause:
      - when: clock.daemon == ""
        text: The clock differs from netdiag's by {skew} seconds, and no time daemon is running.
      - when: clock.synchronized == true
        text: >-
          The clock differs from netdiag's by {skew} seconds, although its time daemon reports that it is synchronized.
      - text: The clock differs from netdiag's by {skew} seconds, and its time daemon is not synchronized.
    explanation:
      - when: clock.daemon == ""
        text: No time daemon is running, so the clock depends on the hypervisor or on how it was set at boot.
      - when: clock.synchronized == true
        text: >-
          The time daemon ({clock.daemon}) reports that it is synchronized, so either its source or netdiag's clock is
          wrong. If all hosts show the same offset, the error is on the machine that runs netdiag.
      - text: The time daemon ({clock.daemon}) is not synchronized.
    evidence:
      ahead_seconds: {value: clock.ahead, label: Offset, unit: seconds}
      within_seconds: {value: clock.within, label: Margin of error, unit: seconds}
      daemon: {value: 'clock.daemon == "" ? "none" : clock.daemon', label: Time daemon}
      synchronized: {value: clock.synchronized, label: Synchronized}
      clocksource: {value: clock.clocksource, label: Kernel clocksource}
    inspect:
      - run: date --utc
    manual_steps:
      - text: Compare with a trusted clock. If all hosts show the same offset, netdiag's clock is wrong
      - when: clock.daemon == "chrony"
        text: Step the clock. Running programs will see the time jump
        run: chronyc makestep
      - when: clock.daemon != "chrony"
        text: Enable NTP. Running programs will see the time jump
        run: timedatectl set-ntp true
    notes:
      - netdiag cannot apply changes to a host whose clock differs by more than 30 s.
      - "A slow SSH response is not mistaken for skew, because netdiag subtracts the measurement error from the offset."
      - "`clock-skewed` reports small offsets, using the time daemon's much more precise measurement."
    sources:
      - date(1) on the host, compared with netdiag's clock before and after the check

measures:
  - id: clock-offset
    title: Offset from the time source
    on_request: true
    unit: ms
    value: '1000.0 * (clock.offset < 0.0 ? -clock.offset : clock.offset)'
    limit: 1000.0 * double(params.most)
