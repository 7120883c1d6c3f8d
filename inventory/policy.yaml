# Who may let netdiag change a host. Without this file netdiag diagnoses, and refuses every change.
# The ids here are examples: put your own, then `netdiag doctor`.

people:                       # one human, and every identity they act through
  alice: {slack: U0ALICE, terminal: alice}      # member id: profile -> More -> Copy member ID. Never a name
  bob:   {slack: U0BOB, terminal: bob}
  carol: {slack: [T0TEAM:U0CAROL, W0CAROL]}     # several accounts of one human still are one vote

groups:
  net-oncall: [alice, bob, carol]
  # Who is in a Slack user group at the moment of the click. Its members must be among `people` as well:
  # only that tells which accounts belong to one human.
  # on-duty: {slack_usergroup: S0614TZR7}

rules:                        # the first rule that matches host, risk and action answers; none matches: refused
  # hosts: all, a host, a group of the inventory, a glob, label=value, or a comma list of these
  # risk:  low (no effect on traffic), medium (a short impact), high (a disruption). What cannot be undone counts as high
  # actions (optional): action names or globs; approve: never refuses
  # - {hosts: "db-*", risk: [medium, high], actions: [process.terminate, "service.*"], approve: never}
  - {hosts: all, risk: [low, medium], approve: {people: 1, from: [net-oncall], ttl: 30m}}
  # restarting a service is high risk, but it is part of routine fixes, so one approval is enough
  - {hosts: all, risk: [high], actions: [service.reload, service.restart], approve: {people: 1, from: [net-oncall], ttl: 30m}}
  - {hosts: all, risk: [high], approve: {people: 2, from: [net-oncall], ttl: 15m}}

# The highest risk at which somebody's vote counts for a change that they asked for themselves: never, low, medium,
# high. It is one vote like any other, and is marked on the card and in the log. For one-person fleets.
self_approval: never

# Whether a change may be approved that was asked for by somebody who is not among `people`: anyone, people.
# With `anyone`, "never your own" rests on nobody having a second account.
requesters: anyone

halt: {people: 2}             # how many approvers it takes to clear the kill switch; one is enough to set it

# freeze:                     # when nothing is changed, with the reason people are told
#   - {from: 2030-12-20T18:00, until: 2031-01-02T08:00, zone: Europe/Berlin, why: year-end freeze}
#   - {weekly: fri 16:00 - mon 07:00, zone: Europe/Berlin, hosts: ingress, why: no ingress changes over the weekend}
