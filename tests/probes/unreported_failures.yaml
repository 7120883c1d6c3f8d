# The tools whose failure leaves a probe's facts without a word about it, as "PROBE TOOL" patterns with the reason.
# test_broken_tools.py requires every other failure to be reported.

# Another tool or file gives the same facts.
fallbacks:
  "all_conntrack conntrack": /proc/net/nf_conntrack is read instead
  "flow_conntrack conntrack": /proc/net/nf_conntrack is read instead
  "flow_idle conntrack": /proc/net/nf_conntrack is read instead
  "flow_seen conntrack": /proc/net/nf_conntrack is read instead
  "* ip*tables-nft-save": nft lists the same tables
  "all_[cqs]* find": ls lists the descriptors instead
  "socket_fds find": ls lists the descriptors instead

# The facts make no claim that depends on it, or they have a fallback but vary too much to be compared.
harmless:
  "* setpriv": nsenter drops the privileges instead
  "*_flows conntrack": /proc/net/nf_conntrack is read instead
  "all_[inr]* ip": "`show` prints the rows of ip as they are"
  "all_sockets ss": Unix sockets are still counted, but no peer is named for them
  "container_runtime curl": a curl that does not work is not offered as a client
  "flow_arp ip": the result is that no interface was found to ask on
  "kernel_log dmesg": the test's host is a container, which has no kernel log; elsewhere the journal is read, or the probe fails
  "logins id": without the user sshd, every SSH connection counts as a login
  "net_config* nsenter": a namespace that was not read is missing from the snapshot
  "net_config* nft": the snapshot keeps the lines of nft as they are
  "net_config_full ethtool": many interfaces have no offload settings to list

# These failures can still pass for an empty result.
known_gaps:
  # `run_as` discards its messages, because another user's files and names can cause them.
  "* env": the script without privileges does not start
  "* readlink": "`run_as_owner` reads the file as nobody"
  "* stat": "`run_as_owner` cannot find the owner"
  "programs ls": the programs of the processes are not named
  # They share these functions with the change program, whose text is part of released changes.
  "unit* find": pid files are not found
  "unit_details sed": the service's software is not recognized
