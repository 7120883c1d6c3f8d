host: web
taken: '2027-01-02T16:01:53Z'
root: true
root_reason: ''
host_key: ''
probes:
  bonding:
  - text: |
      4026532128 898
      4026531840 1

      /proc/1/net/bonding/bond0:Ethernet Channel Bonding Driver: v6.1.176
      /proc/1/net/bonding/bond0:
      /proc/1/net/bonding/bond0:Bonding Mode: fault-tolerance (active-backup)
      /proc/1/net/bonding/bond0:Primary Slave: None
      /proc/1/net/bonding/bond0:Currently Active Slave: member0
      /proc/1/net/bonding/bond0:MII Status: up
      /proc/1/net/bonding/bond0:MII Polling Interval (ms): 100
      /proc/1/net/bonding/bond0:Up Delay (ms): 0
      /proc/1/net/bonding/bond0:Down Delay (ms): 0
      /proc/1/net/bonding/bond0:Peer Notification Delay (ms): 0
      /proc/1/net/bonding/bond0:
      /proc/1/net/bonding/bond0:Slave Interface: member0
      /proc/1/net/bonding/bond0:MII Status: up
      /proc/1/net/bonding/bond0:Speed: 10000 Mbps
      /proc/1/net/bonding/bond0:Duplex: full
      /proc/1/net/bonding/bond0:Link Failure Count: 0
      /proc/1/net/bonding/bond0:Permanent HW addr: 0e:8a:e8:40:ae:c7
      /proc/1/net/bonding/bond0:Slave queue ID: 0
      /proc/1/net/bonding/bond0:
      /proc/1/net/bonding/bond0:Slave Interface: member1
      /proc/1/net/bonding/bond0:MII Status: down
      /proc/1/net/bonding/bond0:Speed: 10000 Mbps
      /proc/1/net/bonding/bond0:Duplex: full
      /proc/1/net/bonding/bond0:Link Failure Count: 0
      /proc/1/net/bonding/bond0:Permanent HW addr: ba:81:3c:b1:f9:1d
      /proc/1/net/bonding/bond0:Slave queue ID: 0
    uptime: 286.53
  - text: |
      4026532128 898
      4026531840 1

      /proc/1/net/bonding/bond0:Ethernet Channel Bonding Driver: v6.1.176
      /proc/1/net/bonding/bond0:
      /proc/1/net/bonding/bond0:Bonding Mode: fault-tolerance (active-backup)
      /proc/1/net/bonding/bond0:Primary Slave: None
      /proc/1/net/bonding/bond0:Currently Active Slave: member0
      /proc/1/net/bonding/bond0:MII Status: up
      /proc/1/net/bonding/bond0:MII Polling Interval (ms): 100
      /proc/1/net/bonding/bond0:Up Delay (ms): 0
      /proc/1/net/bonding/bond0:Down Delay (ms): 0
      /proc/1/net/bonding/bond0:Peer Notification Delay (ms): 0
      /proc/1/net/bonding/bond0:
      /proc/1/net/bonding/bond0:Slave Interface: member0
      /proc/1/net/bonding/bond0:MII Status: up
      /proc/1/net/bonding/bond0:Speed: 10000 Mbps
      /proc/1/net/bonding/bond0:Duplex: full
      /proc/1/net/bonding/bond0:Link Failure Count: 0
      /proc/1/net/bonding/bond0:Permanent HW addr: 0e:8a:e8:40:ae:c7
      /proc/1/net/bonding/bond0:Slave queue ID: 0
      /proc/1/net/bonding/bond0:
      /proc/1/net/bonding/bond0:Slave Interface: member1
      /proc/1/net/bonding/bond0:MII Status: down
      /proc/1/net/bonding/bond0:Speed: 10000 Mbps
      /proc/1/net/bonding/bond0:Duplex: full
      /proc/1/net/bonding/bond0:Link Failure Count: 0
      /proc/1/net/bonding/bond0:Permanent HW addr: ba:81:3c:b1:f9:1d
      /proc/1/net/bonding/bond0:Slave queue ID: 0
    uptime: 343.12
  kernel_tables:
  - text: "4026532128 898\n4026531840 1\n\nmachine yes\nMemAvailable:     430552 kB\n/proc/net/softnet_stat:0000182a 00000000 00000001 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000\n/proc/net/stat/arp_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/arp_cache:0000000a 0000000a 00000000 00000001   00000017 00000004 00000001   00000000         00000000         00000011         00000000       00000000            00000000\n/proc/net/stat/ndisc_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/ndisc_cache:0000000d 0000000d 00000000 00000001   00000000 00000000 00000000   00000000         00000000         00000011         00000000       00000000            00000000\n/proc/sys/fs/file-nr:663\t0\t9223372036854775807\n/proc/898/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/898/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 286.53
  - text: "4026532128 898\n4026531840 1\n\nmachine yes\nMemAvailable:     433064 kB\n/proc/net/softnet_stat:00001b5b 00000000 00000001 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000\n/proc/net/stat/arp_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/arp_cache:0000000a 0000000a 00000000 00000001   00000018 00000005 00000002   00000000         00000000         00000015         00000000       00000000            00000000\n/proc/net/stat/ndisc_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/ndisc_cache:0000000d 0000000d 00000000 00000001   00000000 00000000 00000000   00000000         00000000         00000015         00000000       00000000            00000000\n/proc/sys/fs/file-nr:662\t0\t9223372036854775807\n/proc/898/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/898/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 349.58
  tcp_ext:
  - text: |
      4026532128 898
      4026531840 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure
      /proc/898/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/898/net/netstat:IpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates
      /proc/898/net/snmp:Ip: 1 64 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/898/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/898/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/898/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutForwDatagrams Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6OutDatagrams Udp6RcvbufErrors Udp6SndbufErrors Udp6InCsumErrors Udp6MemErrors
      /proc/898/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 120 0 0 0 0 132 1 6 1345 1345 1162 268 280 0 0 0 0 0 0 0 0 0 0 445 0 0 0 0 0 894 0 0 0 0 0 30 6 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 8 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 894 456 0 0 0 0 0 0 0 0 0 0 0 0 0 0 580 0 0 0 0 0 0 894 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 6 242 0 0 4585746 909521 294 9734 0 0 0 5489 0 0 0 0
      /proc/1/net/snmp:Ip: 1 64 5489 0 0 0 0 0 4801 3634 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Icmp: 3 3 0 3 0 0 0 0 0 0 0 0 0 0 3 0 0 0 3 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 575 125 0 0 129 4937 2208 894 0 20 0
      /proc/1/net/snmp:Udp: 10 0 449 935 449 0 0 0 0
      /proc/1/net/snmp6:Six: 666 0 0 0 0 651 0 0 0 0 0 0 0 0 0 12 0 0 9 0 0 0 0
    uptime: 286.53
  - text: |
      4026532128 898
      4026531840 1

      /proc/898/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/netstat:IpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp:Ip: 1 64 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 120 0 0 0 0 132 1 6 1723 1723 1162 281 365 0 0 0 0 0 0 0 0 0 0 571 0 0 0 0 0 1146 0 0 0 0 0 53 6 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 8 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1146 577 0 0 0 0 0 0 0 0 0 0 0 0 0 0 701 0 0 0 0 0 0 1146 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 6 306 0 0 4790016 1183783 294 12294 0 0 0 6318 0 0 0 0
      /proc/1/net/snmp:Ip: 1 64 6318 0 0 0 0 0 5440 4439 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Icmp: 7 7 0 7 0 0 0 0 0 0 0 0 0 0 7 0 0 0 7 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 701 125 0 0 129 5436 2455 1146 0 20 0
      /proc/1/net/snmp:Udp: 20 0 575 1201 575 0 0 0 0
      /proc/1/net/snmp6:Six: 666 0 0 0 0 651 0 0 0 0 0 0 0 0 0 12 0 0 9 0 0 0 0
    uptime: 350.45
  tcp_retransmits:
  - text: |+
      4026532128 898
      4026531840 1

    uptime: 286.53
  - text: |+
      4026532128 898
      4026531840 1

    stderr: 'ss: not found (install the package iproute2)'
    exit_status: 127
    uptime: 351.38
  failing_flows:
  - text: ''
    uptime: 286.53
  - text: |
      read 2
      uses 0100007F:1F90
    stderr: 'ss: not found (install the package iproute2)'
    exit_status: 127
    uptime: 360.97
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:  741356    2865    0    0    0     0          0         0   741356    2865    0    0    0     0       0          0
      /proc/net/dev:  vec0: 3881405    3009    0    0    0     0          0         0   196875    1174    0    0    0     0       0          0
      /proc/net/dev: bond0:    1385      17    0    0    0     0          0         0    14770     264    0    0    0     0       0          0
      /proc/net/dev:member0-peer:   14770     264    0    0    0     0          0         0     1385      17    0    0    0     0       0          0
      /proc/net/dev:member0:    1385      17    0    0    0     0          0         0    14770     264    0    0    0     0       0          0
      /proc/net/dev:member1-peer:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:member1:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev: slow0:       0       0    0    0    0     0          0         0     1342       1    0    0    0     0       0          0
      /sys/class/net/member0-peer/mtu:1500
      /sys/class/net/member0/uevent:INTERFACE=member0
      /sys/class/net/member0/uevent:IFINDEX=5
      /sys/class/net/member1-peer/carrier_changes:1
      /sys/class/net/slow0/carrier_changes:0
      /sys/class/net/bond0/flags:0x1403
      /sys/class/net/member0/mtu:1500
      /sys/class/net/member0/carrier_changes:2
      /sys/class/net/vec0/carrier:1
      /sys/class/net/member0-peer/operstate:up
      /sys/class/net/vec0/queues/tx-0/tx_timeout:0
      /sys/class/net/member0-peer/carrier_changes:2
      /sys/class/net/vec0/tx_queue_len:1000
      /sys/class/net/slow0/uevent:INTERFACE=slow0
      /sys/class/net/slow0/uevent:IFINDEX=8
      /sys/class/net/vec0/statistics/rx_crc_errors:0
      /sys/class/net/member0-peer/carrier:1
      /sys/class/net/vec0/operstate:unknown
      /sys/class/net/vec0/flags:0x1003
      /sys/class/net/member1/carrier:0
      /sys/class/net/bond0/operstate:up
      /sys/class/net/member1/uevent:INTERFACE=member1
      /sys/class/net/member1/uevent:IFINDEX=7
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/member0/carrier:1
      /sys/class/net/slow0/tx_queue_len:1000
      /sys/class/net/member0/tx_queue_len:1000
      /sys/class/net/lo/carrier:1
      /sys/class/net/member1/carrier_changes:1
      /sys/class/net/member1/mtu:1500
      /sys/class/net/lo/mtu:65536
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/vec0/uevent:INTERFACE=vec0
      /sys/class/net/vec0/uevent:IFINDEX=2
      /sys/class/net/member1/tx_queue_len:1000
      /sys/class/net/lo/flags:0x9
      /sys/class/net/vec0/statistics/rx_over_errors:0
      /sys/class/net/bond0/mtu:1500
      /sys/class/net/member1/operstate:lowerlayerdown
      /sys/class/net/member0/operstate:up
      /sys/class/net/bond0/carrier_changes:2
      /sys/class/net/member0/flags:0x1803
      /sys/class/net/member1-peer/tx_queue_len:1000
      /sys/class/net/member1/flags:0x1803
      /sys/class/net/member0-peer/flags:0x1003
      /sys/class/net/bond0/uevent:DEVTYPE=bond
      /sys/class/net/bond0/uevent:INTERFACE=bond0
      /sys/class/net/bond0/uevent:IFINDEX=3
      /sys/class/net/member1-peer/flags:0x1002
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/member0-peer/uevent:INTERFACE=member0-peer
      /sys/class/net/member0-peer/uevent:IFINDEX=4
      /sys/class/net/slow0/operstate:unknown
      /sys/class/net/member1-peer/operstate:down
      /sys/class/net/bond0/carrier:1
      /sys/class/net/vec0/mtu:1500
      /sys/class/net/slow0/flags:0x183
      /sys/class/net/slow0/carrier:1
      /sys/class/net/member1-peer/uevent:INTERFACE=member1-peer
      /sys/class/net/member1-peer/uevent:IFINDEX=6
      /sys/class/net/vec0/carrier_changes:0
      /sys/class/net/vec0/statistics/rx_length_errors:0
      /sys/class/net/member0-peer/tx_queue_len:1000
      /sys/class/net/bond0/tx_queue_len:1000
      /sys/class/net/slow0/mtu:1400
      /sys/class/net/member1-peer/mtu:1500
      /sys/class/net/vec0/statistics/rx_missed_errors:0
      l /sys/class/net/vec0/device/driver -> uml-vector
      l /sys/class/net/member0/master -> bond0
      l /sys/class/net/member1/master -> bond0
    uptime: 286.53
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:  972300    3625    0    0    0     0          0         0   972300    3625    0    0    0     0       0          0
      /proc/net/dev:  vec0: 3888921    3154    0    0    0     0          0         0   291671    1322    0    0    0     0       0          0
      /proc/net/dev: bond0:    1385      17    0    0    0     0          0         0    18874     340    0    0    0     0       0          0
      /proc/net/dev:member0-peer:   18874     340    0    0    0     0          0         0     1385      17    0    0    0     0       0          0
      /proc/net/dev:member0:    1385      17    0    0    0     0          0         0    18874     340    0    0    0     0       0          0
      /proc/net/dev:member1-peer:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:member1:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev: slow0:       0       0    0    0    0     0          0         0     1342       1    0    0    0     0       0          0
      /sys/class/net/member0-peer/mtu:1500
      /sys/class/net/member0/uevent:INTERFACE=member0
      /sys/class/net/member0/uevent:IFINDEX=5
      /sys/class/net/member1-peer/carrier_changes:1
      /sys/class/net/slow0/carrier_changes:0
      /sys/class/net/bond0/flags:0x1403
      /sys/class/net/member0/mtu:1500
      /sys/class/net/member0/carrier_changes:2
      /sys/class/net/vec0/carrier:1
      /sys/class/net/member0-peer/operstate:up
      /sys/class/net/vec0/queues/tx-0/tx_timeout:0
      /sys/class/net/member0-peer/carrier_changes:2
      /sys/class/net/vec0/tx_queue_len:1000
      /sys/class/net/slow0/uevent:INTERFACE=slow0
      /sys/class/net/slow0/uevent:IFINDEX=8
      /sys/class/net/vec0/statistics/rx_crc_errors:0
      /sys/class/net/member0-peer/carrier:1
      /sys/class/net/vec0/operstate:unknown
      /sys/class/net/vec0/flags:0x1003
      /sys/class/net/member1/carrier:0
      /sys/class/net/bond0/operstate:up
      /sys/class/net/member1/uevent:INTERFACE=member1
      /sys/class/net/member1/uevent:IFINDEX=7
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/member0/carrier:1
      /sys/class/net/slow0/tx_queue_len:1000
      /sys/class/net/member0/tx_queue_len:1000
      /sys/class/net/lo/carrier:1
      /sys/class/net/member1/carrier_changes:1
      /sys/class/net/member1/mtu:1500
      /sys/class/net/lo/mtu:65536
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/vec0/uevent:INTERFACE=vec0
      /sys/class/net/vec0/uevent:IFINDEX=2
      /sys/class/net/member1/tx_queue_len:1000
      /sys/class/net/lo/flags:0x9
      /sys/class/net/vec0/statistics/rx_over_errors:0
      /sys/class/net/bond0/mtu:1500
      /sys/class/net/member1/operstate:lowerlayerdown
      /sys/class/net/member0/operstate:up
      /sys/class/net/bond0/carrier_changes:2
      /sys/class/net/member0/flags:0x1803
      /sys/class/net/member1-peer/tx_queue_len:1000
      /sys/class/net/member1/flags:0x1803
      /sys/class/net/member0-peer/flags:0x1003
      /sys/class/net/bond0/uevent:DEVTYPE=bond
      /sys/class/net/bond0/uevent:INTERFACE=bond0
      /sys/class/net/bond0/uevent:IFINDEX=3
      /sys/class/net/member1-peer/flags:0x1002
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/member0-peer/uevent:INTERFACE=member0-peer
      /sys/class/net/member0-peer/uevent:IFINDEX=4
      /sys/class/net/slow0/operstate:unknown
      /sys/class/net/member1-peer/operstate:down
      /sys/class/net/bond0/carrier:1
      /sys/class/net/vec0/mtu:1500
      /sys/class/net/slow0/flags:0x183
      /sys/class/net/slow0/carrier:1
      /sys/class/net/member1-peer/uevent:INTERFACE=member1-peer
      /sys/class/net/member1-peer/uevent:IFINDEX=6
      /sys/class/net/vec0/carrier_changes:0
      /sys/class/net/vec0/statistics/rx_length_errors:0
      /sys/class/net/member0-peer/tx_queue_len:1000
      /sys/class/net/bond0/tx_queue_len:1000
      /sys/class/net/slow0/mtu:1400
      /sys/class/net/member1-peer/mtu:1500
      /sys/class/net/vec0/statistics/rx_missed_errors:0
    uptime: 362.16
  sockstat:
  - text: "4026532128 898\n4026531840 1\n\n/proc/898/net/sockstat:sockets: used 0\n/proc/898/net/sockstat:TCP: inuse 0 orphan 0 tw 0 alloc 148 mem 256\n/proc/898/net/sockstat:UDP: inuse 0 mem 0\n/proc/898/net/protocols:sockets: listed 0\n/proc/1/net/sockstat:sockets: used 253\n/proc/1/net/sockstat:TCP: inuse 25 orphan 0 tw 0 alloc 148 mem 256\n/proc/1/net/sockstat:UDP: inuse 6 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 123\n/proc/1/net/sockstat6:UDP6: inuse 1\n/proc/1/net/protocols:sockets: listed 253\n/proc/meminfo:MemTotal:         489520 kB\n/proc/meminfo:MemAvailable:     430552 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t3882656\n/proc/sys/net/ipv4/tcp_mem:3000\t4000\t6000\n/proc/sys/net/ipv4/udp_mem:11373\t15166\t22746\n/proc/sys/net/ipv4/tcp_max_orphans:8192\nkernel 6.1.176\npage 2380 595\n"
    uptime: 286.53
  - text: |
      4026532128 898
      4026531840 1

      /proc/898/net/sockstat:sockets: used 0
      /proc/898/net/sockstat:TCP: inuse 0 orphan 0 tw 0 alloc 148 mem 256
      /proc/898/net/sockstat:UDP: inuse 0 mem 0
      /proc/898/net/protocols:sockets: listed 0
      /proc/1/net/sockstat:sockets: used 253
      /proc/1/net/sockstat:TCP: inuse 25 orphan 0 tw 0 alloc 148 mem 256
      /proc/1/net/sockstat:UDP: inuse 6 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 123
      /proc/1/net/sockstat6:UDP6: inuse 1
      /proc/1/net/protocols:sockets: listed 253
    uptime: 366.21
  container_engine:
  - text: ''
    uptime: 286.53
  kube_proxy:
  - text: |
      absent
    uptime: 286.53
  silent_peers:
  - text: |
      read 2
      peer 4026531840 127.0.0.1 8080 0 0 8 0 2 460 127.0.0.1 51052
    uptime: 286.53
  routes:
  - text: |
      4026532128 898
      4026531840 1

      /proc/898/net/route:Iface
      /proc/1/net/route:vec0 00000000 01005B0A 0003 0 00000000 0
      /proc/1/net/route:bond0
      /proc/1/net/route:slow0
      /proc/1/net/route:Iface
      /proc/1/net/ipv6_route:bond0
    uptime: 286.53
  identity:
  - text: |
      hostname=web
      kernel=6.1.176
      boot_id=75bc73ff-302e-44ca-b1c8-afb4955c4c95
      uid=0
      cpu0 7829 18088 1355 1240 0 0 3 0 0 0
      btime 1798905430
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      missing=ss
      missing=nstat
      missing=tc
      missing=bridge
      missing=ps
      missing=systemctl
      missing=journalctl
      page_size=4096
      machine=x86_64
    uptime: 286.53
  ports:
  - text: |
      4026532128 898
      4026531840 1

      range 1 32768 60999 28232 2 1 148
    uptime: 286.53
  rp_filter:
  - text: |
      in 4026531840
      member0-peer/rp_filter:0
      lo/rp_filter:0
      slow0/rp_filter:2
      all/rp_filter:1
      member1/rp_filter:0
      member0/rp_filter:0
      vec0/rp_filter:0
      member1-peer/rp_filter:0
      bond0/rp_filter:0
      default/rp_filter:0
    uptime: 286.53
  vhost:
  - text: |
      absent
    uptime: 286.53
  listen_queues:
  - text: |
      in 4026531840
      4 ? 127.0.0.1:8080 *:* ino:1110
      0 ? 0.0.0.0:5355 *:* ino:532
      0 ? 0.0.0.0:22 *:* ino:736
      0 ? 127.0.0.53:53 *:* ino:544
      0 ? 127.0.0.54:53 *:* ino:546
      0 ? 127.0.0.1:53 *:* ino:1009
      0 ? *:5355 *:* ino:540
      0 ? *:22 *:* ino:745
      0 ? [0000:0000:0000:0000:0000:0000:0000:0001]:8081 *:* ino:1115
    stderr: 'ss: not found (install the package iproute2)'
    exit_status: 256
    uptime: 288.07
  - text: |
      in 4026531840
      4 ? 127.0.0.1:8080 *:* ino:1110
      0 ? 0.0.0.0:5355 *:* ino:532
      0 ? 0.0.0.0:22 *:* ino:736
      0 ? 127.0.0.53:53 *:* ino:544
      0 ? 127.0.0.54:53 *:* ino:546
      0 ? 127.0.0.1:53 *:* ino:1009
      0 ? *:5355 *:* ino:540
      0 ? *:22 *:* ino:745
      0 ? [0000:0000:0000:0000:0000:0000:0000:0001]:8081 *:* ino:1115
    stderr: 'ss: not found (install the package iproute2)'
    exit_status: 256
    uptime: 337.26
  - text: |
      in 4026531840
      4 ? 127.0.0.1:8080 *:* ino:1110
      0 ? 0.0.0.0:5355 *:* ino:532
      0 ? 0.0.0.0:22 *:* ino:736
      0 ? 127.0.0.53:53 *:* ino:544
      0 ? 127.0.0.54:53 *:* ino:546
      0 ? 127.0.0.1:53 *:* ino:1009
      0 ? *:5355 *:* ino:540
      0 ? *:22 *:* ino:745
      0 ? [0000:0000:0000:0000:0000:0000:0000:0001]:8081 *:* ino:1115
      server 912
    stderr: 'ss: not found (install the package iproute2)'
    exit_status: 256
    uptime: 339.87
  ipvs:
  - text: "4026532128 898 1\n4026531840 1 63\n\n/proc/898/net/ip_vs:IP Virtual Server version 1.2.1 (size=4096)\n/proc/898/net/ip_vs:TCP  0A010064:0050 wrr  \n/proc/898/net/ip_vs:  -> 0A010003:1F90      Masq    0      0          0         \n/proc/898/net/ip_vs:  -> 0A010002:1F90      Masq    3      0          0         \n\ntotal 898 0 0 0 0 0\ntotal 1 0 0 0 0 0\ntimeout 898 sh: ipvsadm: not found\nsysctl 898 conn_reuse_mode 1\nsysctl 898 conntrack 0\nsysctl 898 expire_nodest_conn 0\nsysctl 898 expire_quiescent_template 0\nlocal 898 127.0.0.0/8\nlocal 898 127.0.0.1\nlocal 898 ::1\ntimeout 1 sh: eval: line 393: ipvsadm: not found\nsysctl 1 conn_reuse_mode 1\nsysctl 1 conntrack 0\nsysctl 1 expire_nodest_conn 0\nsysctl 1 expire_quiescent_template 0\nlocal 1 10.1.0.1\nlocal 1 10.1.0.100\nlocal 1 10.2.0.1\nlocal 1 10.91.0.10\nlocal 1 127.0.0.0/8\nlocal 1 127.0.0.1\nlocal 1 ::1\nlocal 1 fd01::1\nlocal 1 fe80::c8a:e8ff:fe40:aec7\nlocal 1 fe80::6078:9bff:fe68:f0c8\nlocal 1 fe80::f4a0:8aff:fed3:e2d8\n"
    uptime: 288.79
  - text: "4026532128 898 1\n4026531840 1 64\n\n/proc/898/net/ip_vs:IP Virtual Server version 1.2.1 (size=4096)\n/proc/898/net/ip_vs:TCP  0A010064:0050 wrr  \n/proc/898/net/ip_vs:  -> 0A010003:1F90      Masq    0      0          0         \n/proc/898/net/ip_vs:  -> 0A010002:1F90      Masq    3      0          0         \n\ntotal 898 0 0 0 0 0\ntotal 1 0 0 0 0 0\n"
    uptime: 345.99
  keepalived:
  - text: "-- process\n/proc/909/stat:909 (keepalived) S 908 908 908 0 -1 4194624 237 0 2 0 45 1 0 0 20 0 1 0 5281 29704192 864 18446744073709551615 365788135424 365788654237 548676865344 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788870320 365788920064 365788934144 548676865770 548676865803 548676865803 548676866019 0\n/proc/909/status:Uid:\t0\t0\t0\t0\n/proc/909/status:voluntary_ctxt_switches:\t244\n/proc/909/status:nonvoluntary_ctxt_switches:\t34\n/proc/909/schedstat:470000000 730000000 278\n/proc/909/cgroup:0::/system.slice/keepalived.service\n/proc/908/stat:908 (keepalived) S 1 908 908 0 -1 4194560 1731 0 69 0 125 1 0 0 20 0 1 0 5146 29704192 2498 18446744073709551615 365788135424 365788654237 548676865344 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788870320 365788920064 365788934144 548676865770 548676865803 548676865803 548676866019 0\n/proc/908/status:Uid:\t0\t0\t0\t0\n/proc/908/status:voluntary_ctxt_switches:\t2\n/proc/908/status:nonvoluntary_ctxt_switches:\t34\n/proc/908/schedstat:1260000000 180000000 36\n/proc/908/cgroup:0::/system.slice/keepalived.service\n-- net\n/proc/909/net/netstat:IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps\n/proc/909/net/netstat:IpExt: 0 0 6 254 0 0 4622784 972103 294 10214 0 0 0 5637 0 0 0 0\n/proc/909/net/snmp6:Ip6InMcastPkts                  \t66\n/proc/909/net/snmp6:Ip6OutMcastPkts                 \t51\n/proc/909/net/raw: 162: 00000000:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1056 2 000000009e1d9d53 0\n/proc/909/net/raw: 162: 120000E0:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1055 2 000000007e5e731a 0\n/proc/909/net/igmp:1\tlo        :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:2\tvec0      :     2      V3\n/proc/909/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:3\tbond0     :     3      V3\n/proc/909/net/igmp:\t\t\t\t120000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:4\tmember0-peer:     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:5\tmember0   :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:7\tmember1   :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:8\tslow0     :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp6:1    lo              ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:1    lo              ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:2    vec0            ff020000000000000000000000010003     1 00000004 0\n/proc/909/net/igmp6:2    vec0            ff0200000000000000000001ff68f0c8     1 00000004 0\n/proc/909/net/igmp6:2    vec0            ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:2    vec0            ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:3    bond0           ff020000000000000000000000010003     1 00000004 0\n/proc/909/net/igmp6:3    bond0           ff0200000000000000000001ff000001     1 00000004 0\n/proc/909/net/igmp6:3    bond0           ff0200000000000000000001ff40aec7     1 00000004 0\n/proc/909/net/igmp6:3    bond0           ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:3    bond0           ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:4    member0-peer    ff020000000000000000000000010003     1 00000004 0\n/proc/909/net/igmp6:4    member0-peer    ff0200000000000000000001ffd3e2d8     1 00000004 0\n/proc/909/net/igmp6:4    member0-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:4    member0-peer  \
      \  ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:5    member0         ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:5    member0         ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:6    member1-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:6    member1-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:7    member1         ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:7    member1         ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:8    slow0           ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:8    slow0           ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/netstat:IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps\n/proc/908/net/netstat:IpExt: 0 0 6 254 0 0 4622784 972103 294 10214 0 0 0 5637 0 0 0 0\n/proc/908/net/snmp6:Ip6InMcastPkts                  \t66\n/proc/908/net/snmp6:Ip6OutMcastPkts                 \t51\n/proc/908/net/raw: 162: 00000000:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1056 2 000000009e1d9d53 0\n/proc/908/net/raw: 162: 120000E0:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1055 2 000000007e5e731a 0\n/proc/908/net/igmp:1\tlo        :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:2\tvec0      :     2      V3\n/proc/908/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:3\tbond0     :     3      V3\n/proc/908/net/igmp:\t\t\t\t120000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:4\tmember0-peer:     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:5\tmember0   :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:7\tmember1   :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:8\tslow0     :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp6:1    lo              ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:1    lo              ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:2    vec0            ff020000000000000000000000010003     1 00000004 0\n/proc/908/net/igmp6:2    vec0            ff0200000000000000000001ff68f0c8     1 00000004 0\n/proc/908/net/igmp6:2    vec0            ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:2    vec0            ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:3    bond0           ff020000000000000000000000010003     1 00000004 0\n/proc/908/net/igmp6:3    bond0           ff0200000000000000000001ff000001     1 00000004 0\n/proc/908/net/igmp6:3    bond0           ff0200000000000000000001ff40aec7     1 00000004 0\n/proc/908/net/igmp6:3    bond0           ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:3    bond0           ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:4    member0-peer    ff020000000000000000000000010003     1 00000004 0\n/proc/908/net/igmp6:4    member0-peer    ff0200000000000000000001ffd3e2d8     1 00000004 0\n/proc/908/net/igmp6:4    member0-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:4    member0-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:5    member0         ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:5    member0         ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:6    member1-peer    ff020000000000000000000000000001\
      \     1 0000000C 0\n/proc/908/net/igmp6:6    member1-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:7    member1         ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:7    member1         ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:8    slow0           ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:8    slow0           ff010000000000000000000000000001     1 00000008 0\n-- host\ncpu  7839 19169 1462 1240 0 0 3 0 0 0\n-- links\n908 4026531840\n909 4026531840\nholds 908 1029\nholds 908 1029\nholds 908 1034\nholds 909 1029\nholds 909 1051\nholds 909 1052\nholds 909 1053\nholds 909 1055\nholds 909 1056\nholds 909 1029\nholds 909 1034\n-- addresses 4026531840\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n1: lo    inet6 ::1/128 scope host noprefixroute \\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n2: vec0    inet6 fe80::6078:9bff:fe68:f0c8/64 scope link \\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fd01::1/64 scope global flags 02 \\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fe80::c8a:e8ff:fe40:aec7/64 scope link \\       valid_lft forever preferred_lft forever\n4: member0-peer    inet6 fe80::f4a0:8aff:fed3:e2d8/64 scope link \\       valid_lft forever preferred_lft forever\n8: slow0    inet 10.2.0.1/24 scope global slow0\\       valid_lft forever preferred_lft forever\n-- file 909 /etc/keepalived/keepalived.conf\nvrrp_instance VI_1 \n{\ninterface bond0\nvirtual_router_id 51\npriority 120\nvirtual_ipaddress \n{\n10.1.0.100/24\n}\n}\n-- file 908 /etc/keepalived/keepalived.conf\nvrrp_instance VI_1 \n{\ninterface bond0\nvirtual_router_id 51\npriority 120\nvirtual_ipaddress \n{\n10.1.0.100/24\n}\n}\n"
    uptime: 297.96
  - text: "-- process\n/proc/909/stat:909 (keepalived) S 908 908 908 0 -1 4194624 237 0 2 0 50 1 0 0 20 0 1 0 5281 29704192 864 18446744073709551615 365788135424 365788654237 548676865344 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788870320 365788920064 365788934144 548676865770 548676865803 548676865803 548676866019 0\n/proc/909/status:Uid:\t0\t0\t0\t0\n/proc/909/status:voluntary_ctxt_switches:\t303\n/proc/909/status:nonvoluntary_ctxt_switches:\t38\n/proc/909/schedstat:520000000 920000000 341\n/proc/909/cgroup:0::/system.slice/keepalived.service\n/proc/908/stat:908 (keepalived) S 1 908 908 0 -1 4194560 1731 0 69 0 125 1 0 0 20 0 1 0 5146 29704192 2498 18446744073709551615 365788135424 365788654237 548676865344 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788870320 365788920064 365788934144 548676865770 548676865803 548676865803 548676866019 0\n/proc/908/status:Uid:\t0\t0\t0\t0\n/proc/908/status:voluntary_ctxt_switches:\t2\n/proc/908/status:nonvoluntary_ctxt_switches:\t34\n/proc/908/schedstat:1260000000 180000000 36\n/proc/908/cgroup:0::/system.slice/keepalived.service\n-- net\n/proc/909/net/netstat:IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps\n/proc/909/net/netstat:IpExt: 0 0 6 313 0 0 4812404 1209731 294 12574 0 0 0 6405 0 0 0 0\n/proc/909/net/snmp6:Ip6InMcastPkts                  \t66\n/proc/909/net/snmp6:Ip6OutMcastPkts                 \t51\n/proc/909/net/raw: 162: 00000000:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1056 2 000000009e1d9d53 0\n/proc/909/net/raw: 162: 120000E0:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1055 2 000000007e5e731a 0\n/proc/909/net/igmp:1\tlo        :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:2\tvec0      :     2      V3\n/proc/909/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:3\tbond0     :     3      V3\n/proc/909/net/igmp:\t\t\t\t120000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:4\tmember0-peer:     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:5\tmember0   :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:7\tmember1   :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:8\tslow0     :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp6:1    lo              ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:1    lo              ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:2    vec0            ff020000000000000000000000010003     1 00000004 0\n/proc/909/net/igmp6:2    vec0            ff0200000000000000000001ff68f0c8     1 00000004 0\n/proc/909/net/igmp6:2    vec0            ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:2    vec0            ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:3    bond0           ff020000000000000000000000010003     1 00000004 0\n/proc/909/net/igmp6:3    bond0           ff0200000000000000000001ff000001     1 00000004 0\n/proc/909/net/igmp6:3    bond0           ff0200000000000000000001ff40aec7     1 00000004 0\n/proc/909/net/igmp6:3    bond0           ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:3    bond0           ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:4    member0-peer    ff020000000000000000000000010003     1 00000004 0\n/proc/909/net/igmp6:4    member0-peer    ff0200000000000000000001ffd3e2d8     1 00000004 0\n/proc/909/net/igmp6:4    member0-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:4    member0-peer \
      \   ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:5    member0         ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:5    member0         ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:6    member1-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:6    member1-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:7    member1         ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:7    member1         ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:8    slow0           ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:8    slow0           ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/netstat:IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps\n/proc/908/net/netstat:IpExt: 0 0 6 313 0 0 4812404 1209731 294 12574 0 0 0 6405 0 0 0 0\n/proc/908/net/snmp6:Ip6InMcastPkts                  \t66\n/proc/908/net/snmp6:Ip6OutMcastPkts                 \t51\n/proc/908/net/raw: 162: 00000000:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1056 2 000000009e1d9d53 0\n/proc/908/net/raw: 162: 120000E0:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1055 2 000000007e5e731a 0\n/proc/908/net/igmp:1\tlo        :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:2\tvec0      :     2      V3\n/proc/908/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:3\tbond0     :     3      V3\n/proc/908/net/igmp:\t\t\t\t120000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:4\tmember0-peer:     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:5\tmember0   :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:7\tmember1   :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:8\tslow0     :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp6:1    lo              ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:1    lo              ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:2    vec0            ff020000000000000000000000010003     1 00000004 0\n/proc/908/net/igmp6:2    vec0            ff0200000000000000000001ff68f0c8     1 00000004 0\n/proc/908/net/igmp6:2    vec0            ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:2    vec0            ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:3    bond0           ff020000000000000000000000010003     1 00000004 0\n/proc/908/net/igmp6:3    bond0           ff0200000000000000000001ff000001     1 00000004 0\n/proc/908/net/igmp6:3    bond0           ff0200000000000000000001ff40aec7     1 00000004 0\n/proc/908/net/igmp6:3    bond0           ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:3    bond0           ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:4    member0-peer    ff020000000000000000000000010003     1 00000004 0\n/proc/908/net/igmp6:4    member0-peer    ff0200000000000000000001ffd3e2d8     1 00000004 0\n/proc/908/net/igmp6:4    member0-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:4    member0-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:5    member0         ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:5    member0         ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:6    member1-peer    ff020000000000000000000000000001\
      \     1 0000000C 0\n/proc/908/net/igmp6:6    member1-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:7    member1         ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:7    member1         ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:8    slow0           ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:8    slow0           ff010000000000000000000000000001     1 00000008 0\n-- host\ncpu  7942 24027 1908 1639 0 0 3 0 0 0\n-- links\n908 4026531840\n909 4026531840\nholds 908 1029\nholds 908 1029\nholds 908 1034\nholds 909 1029\nholds 909 1051\nholds 909 1052\nholds 909 1053\nholds 909 1055\nholds 909 1056\nholds 909 1029\nholds 909 1034\n-- addresses 4026531840\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n1: lo    inet6 ::1/128 scope host noprefixroute \\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n2: vec0    inet6 fe80::6078:9bff:fe68:f0c8/64 scope link \\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fd01::1/64 scope global flags 02 \\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fe80::c8a:e8ff:fe40:aec7/64 scope link \\       valid_lft forever preferred_lft forever\n4: member0-peer    inet6 fe80::f4a0:8aff:fed3:e2d8/64 scope link \\       valid_lft forever preferred_lft forever\n8: slow0    inet 10.2.0.1/24 scope global slow0\\       valid_lft forever preferred_lft forever\n"
    uptime: 356.98
  qdisc:
  - text: ''
    stderr: 'tc: BusyBox''s applet is not enough (install the package iproute2)'
    exit_status: 1
    uptime: 307.93
  udp_sockets:
  - text: "4026532128 898\n4026531840 1\n\n/proc/1/net/udp:  166: 0100007F:1414 00000000:0000 07 00000000:00001200 00:00000000 00000000     0        0 1374 2 00000000acfb4adc 495        \n"
    uptime: 309.46
  - text: "4026532128 898\n4026531840 1\n\n/proc/1/net/udp:  166: 0100007F:1414 00000000:0000 07 00000000:00001200 00:00000000 00000000     0        0 1374 2 00000000acfb4adc 609        \n\nholds 912 1374\n/proc/912/stat:912 (python3) S 1 912 912 0 -1 4194560 2585 0 68 0 393 5 0 0 20 0 1 0 5471 16171008 2826 18446744073709551615 4321280 7138889 548680949120 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 9702856 11005272 11292672 548680949528 548680949566 548680949566 548680949735 0\n/proc/912/cgroup:0::/system.slice/shop.service\n"
    uptime: 367.6
  units:
  - text: "way process 2364 (sh) S 2361 2361 2361 0 -1 4194368 737 46416 3 5 54 5 2008 209 39 19 1 0 28473 3702784 728 18446744073709551615 4198400 5785993 548675341776 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 6141704 6178576 6213632 548675342185 548675342188 548675342188 548675342315 0 \nway process 2361 (sh) S 809 2361 2361 0 -1 4194560 1977 644 61 8 86 2 27 1 20 0 1 0 28332 3014656 539 18446744073709551615 4198400 5785993 548675341776 0 0 0 0 4 65536 1 0 0 17 0 0 0 0 0 0 6141704 6178576 6213632 548675342185 548675342188 548675342188 548675342315 0 \nway process 809 (sshd) S 808 809 809 0 -1 4194560 28237 303893 31 3545 1092 10 18064 1048 20 0 1 0 3331 19386368 3046 18446744073709551615 365788098560 365788943245 548676570400 0 0 0 0 4096 81926 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548676570851 548676570872 548676570872 548676571113 0 \nway process 808 (sshd) S 1 808 808 0 -1 4194560 1493 0 44 0 71 2 0 0 20 0 1 0 3239 15806464 2290 18446744073709551615 365788098560 365788943245 548682034480 0 0 0 0 4096 81925 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548682034918 548682034936 548682034936 548682035177 0 \nway process 1 (systemd) S 0 1 1 0 -1 4194560 4879 87021 191 699 1265 18 3891 222 20 0 1 0 8 20549632 2976 18446744073709551615 365788069888 365788106989 548676423184 0 0 0 671173123 4096 1260 1 0 0 17 0 0 0 0 0 0 365788131472 365788135440 365788143616 548676423577 548676423598 548676423598 548676423651 0 \nway connection \nway netns 4026531840\nmanager systemd\nunread\n\n---\n/proc/709/cgroup:0::/system.slice/systemd-journald.service\n/proc/738/cgroup:0::/system.slice/systemd-resolved.service\n/proc/767/cgroup:0::/system.slice/cron.service\n/proc/770/cgroup:0::/system.slice/dbus.service\n/proc/771/cgroup:0::/system.slice/systemd-logind.service\n/proc/808/cgroup:0::/system.slice/ssh.service\n/proc/898/cgroup:0::/system.slice/director.service\n/proc/905/cgroup:0::/system.slice/dns.service\n/proc/908/cgroup:0::/system.slice/keepalived.service\n/proc/909/cgroup:0::/system.slice/keepalived.service\n/proc/912/cgroup:0::/system.slice/shop.service\n"
    uptime: 310.65
  netns:
  - text: "total 2 own 4026531840 \nunread \n4026532128 898 1\n4026531840 1 64\n\n/proc/898/stat:898 (sleep) S 1 898 898 0 -1 4194560 447 0 2 0 18 1 0 0 20 0 1 0 4671 2957312 434 18446744073709551615 365788053504 365788071433 548673691024 0 0 0 0 4096 0 1 0 0 17 0 0 0 0 0 0 365788085520 365788086784 365788094464 548673691433 548673691457 548673691457 548673691625 0\n/proc/898/cgroup:0::/system.slice/director.service\n/proc/1/stat:1 (systemd) S 0 1 1 0 -1 4194560 4879 87227 191 699 1266 18 3898 223 20 0 1 0 8 20549632 2976 18446744073709551615 365788069888 365788106989 548676423184 0 0 0 671173123 4096 1260 1 0 0 17 0 0 0 0 0 0 365788131472 365788135440 365788143616 548676423577 548676423598 548676423598 548676423651 0\n/proc/1/cgroup:0::/init.scope\n/proc/1/mountinfo:148 143 0:4 net:[4026532128] /run/netns/director rw shared:85 - nsfs nsfs rw\n/proc/1/mountinfo:149 24 0:4 net:[4026532128] /run/netns/director rw shared:85 - nsfs nsfs rw\n/proc/898/mountinfo:148 143 0:4 net:[4026532128] /run/netns/director rw shared:85 - nsfs nsfs rw\n/proc/898/mountinfo:149 24 0:4 net:[4026532128] /run/netns/director rw shared:85 - nsfs nsfs rw\n/proc/1/stat:1 (systemd) S 0 1 1 0 -1 4194560 4879 87227 191 699 1266 18 3898 223 20 0 1 0 8 20549632 2976 18446744073709551615 365788069888 365788106989 548676423184 0 0 0 671173123 4096 1260 1 0 0 17 0 0 0 0 0 0 365788131472 365788135440 365788143616 548676423577 548676423598 548676423598 548676423651 0\n/proc/self/mountinfo:180 179 0:4 net:[4026532128] /run/netns/director rw - nsfs nsfs rw\n/proc/self/mountinfo:181 172 0:4 net:[4026532128] /run/netns/director rw - nsfs nsfs rw\n/proc/self/status:CapEff:\t000001ffffffffff\n\n\n"
    uptime: 312.23
  socket_fds:
  - text: "unwalked 0\nspare 0\nended 4026532128 0 0\nended 4026531840 625 0\ndetached 2\ntuns 0\nlost 0\ntotal 255\nowner 544 738\nowner 1110 912\nowner 546 738\nowner 1009 905\nowner 1115 912\nowner 736 808\nowner 745 808\nowner 540 738\nowner 532 738\nholds 709 netlink=1 unix=13\nholds 912 syn_sent=9 established=4 listen=2 close_wait=120 udp=2 detached=1 unix=20\nholds 808 listen=2 unix=2\nholds 905 listen=1 netlink=1 udp=1 unix=1\nholds 809 established=1 unix=2\nholds 770 detached=1 unix=8\nholds 738 listen=4 udp=4 netlink=1 unix=6\nholds 771 netlink=3 unix=4\nholds 908 unix=3\nholds 909 packet=1 raw=2 netlink=2 unix=3\nholds 767 unix=3\nholds 898 unix=2\nholds 1 netlink=3 unix=22\n\n/proc/709/stat:709 (systemd-journal) S 1 709 709 0 -1 4194560 1748 0 11 0 168 5 0 0 20 0 1 0 854 18264064 2118 18446744073709551615 365788073984 365788167113 548674194512 0 0 0 18946 4096 64 1 0 0 17 0 0 0 0 0 0 365788207664 365788213388 365788221440 548674194974 548674195004 548674195004 548674195418 0\n/proc/709/limits:Max open files            524288               524288               files     \n/proc/709/cgroup:0::/system.slice/systemd-journald.service\n/proc/912/stat:912 (python3) S 1 912 912 0 -1 4194560 2585 0 68 0 375 5 0 0 20 0 1 0 5471 16171008 2826 18446744073709551615 4321280 7138889 548680949120 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 9702856 11005272 11292672 548680949528 548680949566 548680949566 548680949735 0\n/proc/912/limits:Max open files            900                  900                  files     \n/proc/912/cgroup:0::/system.slice/shop.service\n/proc/808/stat:808 (sshd) S 1 808 808 0 -1 4194560 1493 0 44 0 71 2 0 0 20 0 1 0 3239 15806464 2290 18446744073709551615 365788098560 365788943245 548682034480 0 0 0 0 4096 81925 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548682034918 548682034936 548682034936 548682035177 0\n/proc/808/limits:Max open files            1024                 524288               files     \n/proc/808/cgroup:0::/system.slice/ssh.service\n/proc/905/stat:905 (dnsmasq) S 1 905 905 0 -1 4194560 868 0 34 0 81 4 0 0 20 0 1 0 4920 11886592 1219 18446744073709551615 365788082176 365788426649 548677487888 0 0 0 0 4096 92675 1 0 0 17 0 0 0 0 0 0 365788508688 365788527600 365788536832 548677488346 548677488446 548677488446 548677488614 0\n/proc/905/limits:Max open files            1024                 524288               files     \n/proc/905/cgroup:0::/system.slice/dns.service\n/proc/809/stat:809 (sshd) S 808 809 809 0 -1 4194560 28237 303893 31 3545 1094 10 18064 1048 20 0 1 0 3331 19386368 3046 18446744073709551615 365788098560 365788943245 548676570400 0 0 0 0 4096 81926 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548676570851 548676570872 548676570872 548676571113 0\n/proc/809/limits:Max open files            1024                 1048576              files     \n/proc/809/cgroup:0::/user.slice/user-0.slice/session-1.scope\n/proc/770/stat:770 (dbus-daemon) S 1 770 770 0 -1 4194560 847 0 24 0 91 2 0 0 20 0 1 0 2340 8101888 1074 18446744073709551615 365788082176 365788223425 548676852848 0 0 0 0 4096 16385 1 0 0 17 0 0 0 0 0 0 365788285616 365788291508 365788299264 548676853340 548676853445 548676853445 548676853731 0\n/proc/770/limits:Max open files            524288               524288               files     \n/proc/770/cgroup:0::/system.slice/dbus.service\n/proc/738/stat:738 (systemd-resolve) S 1 738 738 0 -1 4194560 2560 0 50 0 255 2 0 0 20 0 1 0 1749 21258240 3154 18446744073709551615 365788094464 365788429973 548679437488 0 0 0 18946 4096 0 1 0 0 17 0 0 0 0 0 0 365788554576 365788569664 365788577792 548679437941 548679437971 548679437971 548679438298 0\n/proc/738/limits:Max open files            1024                 524288               files     \n/proc/738/cgroup:0::/system.slice/systemd-resolved.service\n/proc/771/stat:771 (systemd-logind) S 1 771 771 0 -1 4194560 1847 0 4 0 185 2 0 0 20 0 1 0 2374 16982016 2036 18446744073709551615 365788094464 365788234529 548679527536 0 0 0 81923 4096 0 1 0 0 17 0 0 0 0 0 0 365788309552 365788328016 365788336128 548679527980\
      \ 548679528008 548679528008 548679528412 0\n/proc/771/limits:Max open files            524288               524288               files     \n/proc/771/cgroup:0::/system.slice/systemd-logind.service\n/proc/908/stat:908 (keepalived) S 1 908 908 0 -1 4194560 1731 0 69 0 125 1 0 0 20 0 1 0 5146 29704192 2498 18446744073709551615 365788135424 365788654237 548676865344 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788870320 365788920064 365788934144 548676865770 548676865803 548676865803 548676866019 0\n/proc/908/limits:Max open files            1024                 524288               files     \n/proc/908/cgroup:0::/system.slice/keepalived.service\n/proc/909/stat:909 (keepalived) S 908 908 908 0 -1 4194624 237 0 2 0 46 1 0 0 20 0 1 0 5281 29704192 864 18446744073709551615 365788135424 365788654237 548676865344 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788870320 365788920064 365788934144 548676865770 548676865803 548676865803 548676866019 0\n/proc/909/limits:Max open files            1024                 524288               files     \n/proc/909/cgroup:0::/system.slice/keepalived.service\n/proc/767/stat:767 (cron) S 1 767 767 0 -1 4194560 567 0 18 0 37 1 0 0 20 0 1 0 2316 4100096 654 18446744073709551615 365788057600 365788081989 548675607936 0 0 0 0 0 65537 1 0 0 17 0 0 0 0 0 0 365788092720 365788094752 365788102656 548675608354 548675608372 548675608372 548675608553 0\n/proc/767/limits:Max open files            1024                 524288               files     \n/proc/767/cgroup:0::/system.slice/cron.service\n/proc/898/stat:898 (sleep) S 1 898 898 0 -1 4194560 447 0 2 0 18 1 0 0 20 0 1 0 4671 2957312 434 18446744073709551615 365788053504 365788071433 548673691024 0 0 0 0 4096 0 1 0 0 17 0 0 0 0 0 0 365788085520 365788086784 365788094464 548673691433 548673691457 548673691457 548673691625 0\n/proc/898/limits:Max open files            1024                 524288               files     \n/proc/898/cgroup:0::/system.slice/director.service\n/proc/1/stat:1 (systemd) S 0 1 1 0 -1 4194560 4879 87579 191 699 1268 18 3910 224 20 0 1 0 8 20549632 2976 18446744073709551615 365788069888 365788106989 548676423184 0 0 0 671173123 4096 1260 1 0 0 17 0 0 0 0 0 0 365788131472 365788135440 365788143616 548676423577 548676423598 548676423598 548676423651 0\n/proc/1/limits:Max open files            1048576              1048576              files     \n/proc/1/cgroup:0::/init.scope\n\ndr-x------    2 0        0                0 Jan  2 15:57 /proc/1/fd\nlrwxrwxrwx    1 0        0                0 Jan  2 15:58 /proc/1/ns/net -> net:[4026531840]\ndr-x------    2 0        0                0 Jan  2 15:57 /proc/709/fd\nlrwxrwxrwx    1 0        0                0 Jan  2 15:58 /proc/709/ns/net -> net:[4026531840]\ndr-x------    2 997      997              0 Jan  2 15:57 /proc/738/fd\nlrwxrwxrwx    1 997      997              0 Jan  2 15:58 /proc/738/ns/net -> net:[4026531840]\ndr-x------    2 0        0                0 Jan  2 15:57 /proc/767/fd\nlrwxrwxrwx    1 0        0                0 Jan  2 15:58 /proc/767/ns/net -> net:[4026531840]\ndr-x------    2 0        0                0 Jan  2 15:57 /proc/770/fd\nlrwxrwxrwx    1 0        0                0 Jan  2 15:58 /proc/770/ns/net -> net:[4026531840]\ndr-x------    2 0        0                0 Jan  2 15:57 /proc/771/fd\nlrwxrwxrwx    1 0        0                0 Jan  2 15:58 /proc/771/ns/net -> net:[4026531840]\ndr-x------    2 0        0                0 Jan  2 15:57 /proc/808/fd\nlrwxrwxrwx    1 0        0                0 Jan  2 15:58 /proc/808/ns/net -> net:[4026531840]\ndr-x------    2 0        0                0 Jan  2 15:58 /proc/809/fd\nlrwxrwxrwx    1 0        0                0 Jan  2 15:58 /proc/809/ns/net -> net:[4026531840]\ndr-x------    2 0        0                0 Jan  2 15:57 /proc/898/fd\nlrwxrwxrwx    1 0        0                0 Jan  2 15:57 /proc/898/ns/net -> net:[4026532128]\ndr-x------    2 0        0                0 Jan  2 15:58 /proc/905/fd\nlrwxrwxrwx    1 0        0                0 Jan  2 15:58 /proc/905/ns/net -> net:[4026531840]\ndr-x------    2 0\
      \        0                0 Jan  2 15:58 /proc/908/fd\nlrwxrwxrwx    1 0        0                0 Jan  2 15:58 /proc/908/ns/net -> net:[4026531840]\ndr-x------    2 0        0                0 Jan  2 15:58 /proc/909/fd\nlrwxrwxrwx    1 0        0                0 Jan  2 15:58 /proc/909/ns/net -> net:[4026531840]\ndr-x------    2 0        0                0 Jan  2 15:58 /proc/912/fd\nlrwxrwxrwx    1 0        0                0 Jan  2 15:58 /proc/912/ns/net -> net:[4026531840]\n"
    uptime: 313.1
  acceptors:
  - text: |
      none
    uptime: 317.61
  addresses:
  - text: |
      4026532128 898
      4026531840 1

      /proc/898/net/if_inet6:

      via vec0 01005B0A 62:78:9b:68:f0:c8
      10.91.0.1        0x1         0x2         02:00:00:91:00:01     *        vec0
      10.91.0.2        0x1         0x0         00:00:00:00:00:00     *        vec0

      2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\       valid_lft forever preferred_lft forever
    uptime: 318.42
  clock:
  - text: |
      now 1798905751
      clocksource timer
      daemon none
    uptime: 319.7
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 320.98
  keepalived_log:
  - text: |
      now 1798905753 +0000
    uptime: 321.87
  kernel_log:
  - text: "dmesg \n1 - - bond0: (slave member0): link status definitely up\n1 - - device slow0 entered promiscuous mode\n"
    uptime: 323.86
  net_config:
  - text: "= in 4026531840\n= ipv4\n= ipv6\n= sysctl\ncore/somaxconn:777\ncore/rmem_default:212992\ncore/rmem_max:212992\ncore/wmem_default:212992\ncore/wmem_max:212992\ncore/netdev_budget:300\ncore/netdev_budget_usecs:20000\ncore/netdev_max_backlog:1000\ncore/default_qdisc:pfifo_fast\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:1\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno cubic\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno cubic\nipv4/tcp_available_ulp:\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_slack_ns:100000\nipv4/tcp_congestion_control:cubic\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ehash_entries:16384\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:1048576\nipv4/tcp_low_latency:0\nipv4/tcp_max_orphans:8192\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:128\nipv4/tcp_max_tw_buckets:8192\nipv4/tcp_mem:3000\t4000\t6000\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t3882656\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t3882656\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_early_demux:1\nipv4/udp_l3mdev_accept:0\nipv4/udp_mem:11373\t15166\t22746\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv4/vs/am_droprate:10\nipv4/vs/amemthresh:1024\nipv4/vs/backup_only:0\nipv4/vs/cache_bypass:0\nipv4/vs/conn_reuse_mode:1\nipv4/vs/conntrack:0\nipv4/vs/debug_level:0\nipv4/vs/drop_entry:0\nipv4/vs/drop_packet:0\nipv4/vs/expire_nodest_conn:0\nipv4/vs/expire_quiescent_template:0\nipv4/vs/ignore_tunneled:0\nipv4/vs/nat_icmp_send:0\nipv4/vs/pmtu_disc:1\nipv4/vs/run_estimation:1\nipv4/vs/schedule_icmp:0\nipv4/vs/secure_tcp:0\nipv4/vs/sloppy_sctp:0\nipv4/vs/sloppy_tcp:0\nipv4/vs/snat_reroute:1\nipv4/vs/sync_persist_mode:0\nipv4/vs/sync_ports:1\nipv4/vs/sync_qlen_max:3791\nipv4/vs/sync_refresh_period:0\nipv4/vs/sync_retries:0\nipv4/vs/sync_sock_size:0\nipv4/vs/sync_threshold:3\t50\nipv4/vs/sync_version:1\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:4096\nnetfilter/nf_conntrack_max:5000\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\n\
      netfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/neigh/default/gc_thresh1:128\nipv4/neigh/default/gc_thresh2:512\nipv4/neigh/default/gc_thresh3:2000\nipv6/neigh/default/gc_thresh1:128\nipv6/neigh/default/gc_thresh2:512\nipv6/neigh/default/gc_thresh3:1024\nipv4/conf/all/forwarding:1\nipv4/conf/bond0/forwarding:1\nipv4/conf/default/forwarding:1\nipv4/conf/lo/forwarding:1\nipv4/conf/member0-peer/forwarding:1\nipv4/conf/member0/forwarding:1\nipv4/conf/member1-peer/forwarding:1\nipv4/conf/member1/forwarding:1\nipv4/conf/slow0/forwarding:1\nipv4/conf/vec0/forwarding:1\nipv6/conf/all/forwarding:0\nipv6/conf/bond0/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/lo/forwarding:0\nipv6/conf/member0-peer/forwarding:0\nipv6/conf/member0/forwarding:0\nipv6/conf/member1-peer/forwarding:0\nipv6/conf/member1/forwarding:0\nipv6/conf/slow0/forwarding:0\nipv6/conf/vec0/forwarding:0\nipv4/conf/all/rp_filter:1\nipv4/conf/bond0/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/member0-peer/rp_filter:0\nipv4/conf/member0/rp_filter:0\nipv4/conf/member1-peer/rp_filter:0\nipv4/conf/member1/rp_filter:0\nipv4/conf/slow0/rp_filter:2\nipv4/conf/vec0/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/bond0/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/member0-peer/accept_local:0\nipv4/conf/member0/accept_local:0\nipv4/conf/member1-peer/accept_local:0\nipv4/conf/member1/accept_local:0\nipv4/conf/slow0/accept_local:0\nipv4/conf/vec0/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/bond0/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/member0-peer/route_localnet:0\nipv4/conf/member0/route_localnet:0\nipv4/conf/member1-peer/route_localnet:0\nipv4/conf/member1/route_localnet:0\nipv4/conf/slow0/route_localnet:0\nipv4/conf/vec0/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/bond0/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/member0-peer/arp_filter:0\nipv4/conf/member0/arp_filter:0\nipv4/conf/member1-peer/arp_filter:0\nipv4/conf/member1/arp_filter:0\nipv4/conf/slow0/arp_filter:0\nipv4/conf/vec0/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/bond0/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/member0-peer/arp_ignore:0\nipv4/conf/member0/arp_ignore:0\nipv4/conf/member1-peer/arp_ignore:0\nipv4/conf/member1/arp_ignore:0\nipv4/conf/slow0/arp_ignore:0\nipv4/conf/vec0/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/bond0/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/member0-peer/arp_announce:0\nipv4/conf/member0/arp_announce:0\nipv4/conf/member1-peer/arp_announce:0\nipv4/conf/member1/arp_announce:0\nipv4/conf/slow0/arp_announce:0\nipv4/conf/vec0/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/bond0/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/member0-peer/proxy_arp:0\nipv4/conf/member0/proxy_arp:0\nipv4/conf/member1-peer/proxy_arp:0\nipv4/conf/member1/proxy_arp:0\nipv4/conf/slow0/proxy_arp:0\nipv4/conf/vec0/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/bond0/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/member0-peer/disable_ipv6:0\nipv6/conf/member0/disable_ipv6:0\nipv6/conf/member1-peer/disable_ipv6:0\nipv6/conf/member1/disable_ipv6:0\nipv6/conf/slow0/disable_ipv6:1\nipv6/conf/vec0/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/bond0/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/member0-peer/accept_ra:1\nipv6/conf/member0/accept_ra:1\nipv6/conf/member1-peer/accept_ra:1\nipv6/conf/member1/accept_ra:1\nipv6/conf/slow0/accept_ra:1\nipv6/conf/vec0/accept_ra:1\n\
      ipv6/conf/all/proxy_ndp:0\n= resolver\nnameserver 127.0.0.1\nsearch shop.example\noptions ndots:2\n= firewall\ntool iptables-legacy\nfailed iptables-legacy\ntool iptables\ntool ip6tables-legacy\ntool ip6tables\ntool none\n= in 4026532128\n= ipv4\n= ipv6 unused\n::1/128\n"
    uptime: 325.6
  resolver:
  - text: |
      conf
      nameserver 127.0.0.1
      search shop.example
      options ndots:2
      ---
      asked 127.0.0.1 answered 50 1 85
      cached 127.0.0.1 85
      own 127.0.0.1 85
      behind 10.91.0.2 silent
    stderr: Terminated
    uptime: 328.08
  route_rules:
  - text: "0:\tfrom all lookup local \n100:\tfrom 10.5.0.0/16 lookup 100 \n32766:\tfrom all lookup main \n32767:\tfrom all lookup default \n\nlocal 10\n100 1\nmain 5\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary bond0\\       valid_lft forever preferred_lft forever\n8: slow0    inet 10.2.0.1/24 scope global slow0\\       valid_lft forever preferred_lft forever\nipv6\n0:\tfrom all lookup local \n32766:\tfrom all lookup main \n"
    uptime: 334.13
  veths:
  - text: |+
      4026532128 898
      4026531840 1

    stderr: 'ip: BusyBox''s applet is not enough (install the package iproute2)'
    exit_status: 2
    uptime: 335.37
  unix_queues:
  - text: |
      queue 4026531840 1356 0 1 17 17 /run/shop.sock
      unmanaged 1356
    uptime: 335.99
  - text: |
      queue 4026531840 1356 0 1 17 17 /run/shop.sock
      unmanaged 1356
    uptime: 338.31
  - text: |
      queue 4026531840 1356 0 1 17 17 /run/shop.sock
      unmanaged 1356
    uptime: 378.15
  certificates:
  - text: |
      now 1798905775
    uptime: 344.16
  container_network:
  - text: |
      none
    uptime: 345.22
  sysctl_net:
  - text: "in 4026531840\n/proc/sys/net/core/somaxconn:777\n/proc/sys/net/core/netdev_budget:300\n/proc/sys/net/core/netdev_budget_usecs:20000\n/proc/sys/net/core/netdev_max_backlog:1000\n/proc/sys/net/core/rmem_max:212992\n/proc/sys/net/core/wmem_max:212992\n/proc/sys/net/ipv4/ip_forward:1\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/ipfrag_high_thresh:4194304\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_orphans:8192\n/proc/sys/net/ipv4/tcp_max_syn_backlog:128\n/proc/sys/net/ipv4/tcp_max_tw_buckets:8192\n/proc/sys/net/ipv4/tcp_mem:3000\t4000\t6000\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t3882656\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t3882656\n/proc/sys/net/ipv4/udp_mem:11373\t15166\t22746\n/proc/sys/net/ipv4/vs/expire_nodest_conn:0\n/proc/sys/net/ipv4/conf/all/rp_filter:1\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv4/neigh/default/gc_thresh1:128\n/proc/sys/net/ipv4/neigh/default/gc_thresh2:512\n/proc/sys/net/ipv4/neigh/default/gc_thresh3:2000\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/ipv6/ip6frag_high_thresh:4194304\n/proc/sys/net/ipv6/neigh/default/gc_thresh1:128\n/proc/sys/net/ipv6/neigh/default/gc_thresh2:512\n/proc/sys/net/ipv6/neigh/default/gc_thresh3:1024\n/proc/sys/net/netfilter/nf_conntrack_buckets:4096\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:5000\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 348.62
  packet_filter:
  - text: |
      lost 194 0
      ever 882
      tool iptables-legacy
      failed iptables-legacy
      failed iptables-legacy
      seconds 2.94
      1: lo    inet 127.0.0.1/8 scope host lo\       valid_lft forever preferred_lft forever
      1: lo    inet6 ::1/128 scope host noprefixroute \       valid_lft forever preferred_lft forever
      2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\       valid_lft forever preferred_lft forever
      2: vec0    inet6 fe80::6078:9bff:fe68:f0c8/64 scope link \       valid_lft forever preferred_lft forever
      3: bond0    inet 10.1.0.1/24 scope global bond0\       valid_lft forever preferred_lft forever
      3: bond0    inet 10.1.0.100/24 scope global secondary bond0\       valid_lft forever preferred_lft forever
      3: bond0    inet6 fd01::1/64 scope global flags 02 \       valid_lft forever preferred_lft forever
      3: bond0    inet6 fe80::c8a:e8ff:fe40:aec7/64 scope link \       valid_lft forever preferred_lft forever
      4: member0-peer    inet6 fe80::f4a0:8aff:fed3:e2d8/64 scope link \       valid_lft forever preferred_lft forever
      8: slow0    inet 10.2.0.1/24 scope global slow0\       valid_lft forever preferred_lft forever
      rules  ip
      tool iptables-legacy
      failed iptables-legacy
    stderr: |-
      cat: can't open '/proc/net/xt_recent/*': No such file or directory
      cat: can't open '/proc/net/xt_recent/*': No such file or directory
    uptime: 352.08
  forwarding:
  - text: |+
      4026532128 898
      4026531840 1

    uptime: 363.14
  next_hops:
  - text: |
      4026532128 898
      4026531840 1

      in 4026531840
    uptime: 363.94
  nics:
  - text: ''
    uptime: 365.15
  tracked_flows:
  - text: |
      size 0
    uptime: 366.96
  left_open:
  - text: |
      watched
      stalled 4026531840 udp 1374 912 5.6 0 1 0 4608 0 flags=,growing,certain,overflowed 0100007F:1414
      service 1374 0 323 0 0 0
      not-listed unix 4026531840
      not-listed tcp 4026531840
      /proc/912/stat:912 (python3) S 1 912 912 0 -1 4194560 2585 0 68 0 397 5 0 0 20 0 1 0 5471 16171008 2826 18446744073709551615 4321280 7138889 548680949120 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 9702856 11005272 11292672 548680949528 548680949566 548680949566 548680949735 0
      /proc/912/cgroup:0::/system.slice/shop.service
      seconds 60.31
      close_wait 912 100 100 0
    uptime: 369.2
