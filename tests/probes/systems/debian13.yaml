host: web
taken: '2027-01-02T16:10:53Z'
root: true
root_reason: ''
host_key: ''
probes:
  bonding:
  - text: |
      4026531840 1
      4026532128 946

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
      /proc/1/net/bonding/bond0:Permanent HW addr: ce:dc:5a:d9:44:28
      /proc/1/net/bonding/bond0:Slave queue ID: 0
      /proc/1/net/bonding/bond0:
      /proc/1/net/bonding/bond0:Slave Interface: member1
      /proc/1/net/bonding/bond0:MII Status: down
      /proc/1/net/bonding/bond0:Speed: 10000 Mbps
      /proc/1/net/bonding/bond0:Duplex: full
      /proc/1/net/bonding/bond0:Link Failure Count: 0
      /proc/1/net/bonding/bond0:Permanent HW addr: 2e:13:d1:f9:a7:54
      /proc/1/net/bonding/bond0:Slave queue ID: 0
    uptime: 97.97
  - text: |
      4026531840 1
      4026532128 946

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
      /proc/1/net/bonding/bond0:Permanent HW addr: ce:dc:5a:d9:44:28
      /proc/1/net/bonding/bond0:Slave queue ID: 0
      /proc/1/net/bonding/bond0:
      /proc/1/net/bonding/bond0:Slave Interface: member1
      /proc/1/net/bonding/bond0:MII Status: down
      /proc/1/net/bonding/bond0:Speed: 10000 Mbps
      /proc/1/net/bonding/bond0:Duplex: full
      /proc/1/net/bonding/bond0:Link Failure Count: 0
      /proc/1/net/bonding/bond0:Permanent HW addr: 2e:13:d1:f9:a7:54
      /proc/1/net/bonding/bond0:Slave queue ID: 0
    uptime: 170.74
  kernel_tables:
  - text: "4026531840 1\n4026532128 946\n\nmachine yes\nMemAvailable:     443556 kB\n/proc/net/softnet_stat:000004d3 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000\n/proc/net/stat/arp_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/arp_cache:00000009 00000009 00000000 00000001   00000014 00000001 00000000   00000000         00000000         00000005         00000000       00000000            00000000\n/proc/net/stat/ndisc_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/ndisc_cache:0000000d 0000000d 00000000 00000001   00000000 00000000 00000000   00000000         00000000         00000005         00000000       00000000            00000000\n/proc/sys/fs/file-nr:642\t0\t9223372036854775807\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n/proc/946/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/946/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 97.97
  - text: "4026531840 1\n4026532128 946\n\nmachine yes\nMemAvailable:     445112 kB\n/proc/net/softnet_stat:000008c6 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000\n/proc/net/stat/arp_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/arp_cache:0000000a 0000000a 00000000 00000001   00000015 00000002 00000001   00000000         00000000         0000000b         00000000       00000000            00000000\n/proc/net/stat/ndisc_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/ndisc_cache:0000000d 0000000d 00000000 00000001   00000000 00000000 00000000   00000000         00000000         0000000a         00000000       00000000            00000000\n/proc/sys/fs/file-nr:640\t0\t9223372036854775807\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n/proc/946/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/946/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 176.79
  tcp_ext:
  - text: |
      4026531840 1
      4026532128 946

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 120 0 0 0 0 126 0 2 22 22 184 248 55 0 0 0 0 0 0 0 0 0 0 4 0 0 0 0 0 12 0 0 0 0 0 0 2 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 4 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 12 180 0 0 0 0 0 0 0 0 0 0 0 0 0 0 304 0 0 0 0 0 0 12 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 6 20 0 0 585038 67467 294 854 0 0 0 558 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates
      /proc/1/net/snmp:Ip: 1 64 562 0 0 0 0 0 536 455 0 0 0 0 0 0 0 0 0
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 135 125 0 0 129 1119 981 13 0 31 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 6 0 9 48 9 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutForwDatagrams Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6OutDatagrams Udp6RcvbufErrors Udp6SndbufErrors Udp6InCsumErrors Udp6MemErrors
      /proc/1/net/snmp6:Six: 652 0 0 0 0 641 0 0 0 0 0 0 0 0 0 12 0 0 9 0 0 0 0
      /proc/946/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/946/net/netstat:IpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/946/net/snmp:Ip: 1 64 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/946/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/946/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      /proc/946/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/946/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 97.97
  - text: |
      4026531840 1
      4026532128 946

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 120 0 0 0 0 126 0 2 499 499 184 268 138 0 0 0 0 0 0 0 0 0 0 163 0 0 0 0 0 330 0 0 0 0 0 30 2 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 4 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 330 314 0 0 0 0 0 0 0 0 0 0 0 0 0 0 438 0 0 0 0 0 0 330 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 6 100 0 0 840978 417341 294 4054 0 0 0 1573 0 0 0 0
      /proc/1/net/snmp:Ip: 1 64 1573 0 0 0 0 0 1309 1431 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Icmp: 3 3 0 3 0 0 0 0 0 0 0 0 0 0 3 0 0 0 3 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 293 125 0 0 129 1727 1273 330 0 31 0
      /proc/1/net/snmp:Udp: 10 0 167 371 167 0 0 0 0
      /proc/1/net/snmp6:Six: 660 0 0 0 0 647 0 0 0 0 0 0 0 0 0 12 0 0 9 0 0 0 0
      /proc/946/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/946/net/netstat:IpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/946/net/snmp:Ip: 1 64 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/946/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/946/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      /proc/946/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/946/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 177.7
  tcp_retransmits:
  - text: |+
      4026531840 1
      4026532128 946

    uptime: 97.97
  - text: |
      4026531840 1
      4026532128 946

      row 4026531840 SYN-SENT 1 127.0.0.1:40720 127.0.0.1:8080 2 2 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:40742 127.0.0.1:8080 2 2 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:40726 127.0.0.1:8080 2 2 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:40758 127.0.0.1:8080 2 2 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:40760 127.0.0.1:8080 1 1 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:39324 127.0.0.1:8080 1 1 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:39310 127.0.0.1:8080 1 1 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:39296 127.0.0.1:8080 1 1 524 65535 0 0
    uptime: 178.58
  failing_flows:
  - text: ''
    uptime: 97.97
  - text: "read 2\nuses 0100007F:1F90\nin 4026531840\nlook 195.66\nlistener 127.0.0.1 53\nlistener 127.0.0.53 53\nlistener 0.0.0.0 22\nlistener 127.0.0.54 53\nlistener 127.0.0.1 8080\nlistener 0.0.0.0 5355\nlistener :: 22\nlistener ::1 8081\nlistener :: 5355\ngroup unanswered 0 127.0.0.1 8080 127.0.0.1 10 2.0 0.0 0 0\ngroup waiting 1 - 8080 127.0.0.1 4 102.2 0.0 0 0\nlook 196.91\nlistener 127.0.0.1 53\nlistener 127.0.0.53 53\nlistener 0.0.0.0 22\nlistener 127.0.0.54 53\nlistener 127.0.0.1 8080\nlistener 0.0.0.0 5355\nlistener :: 22\nlistener ::1 8081\nlistener :: 5355\nacceptor 8080 963\ngroup unanswered 0 127.0.0.1 8080 127.0.0.1 10 2.0 0.0 0 963\ngroup waiting 1 - 8080 127.0.0.1 4 103.8 0.0 0 0\n/proc/963/stat:963 (python3) S 1 963 963 0 -1 4194560 3630 0 65 0 255 0 0 0 20 0 1 0 8901 16699392 2944 18446744073709551615 4325376 7599353 548674100592 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 10436024 11028232 11509760 548674101017 548674101055 548674101055 548674101223 0\n/proc/963/stat:963 (python3) S 1 963 963 0 -1 4194560 3630 0 65 0 255 0 0 0 20 0 1 0 8901 16699392 2944 18446744073709551615 4325376 7599353 548674100592 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 10436024 11028232 11509760 548674101017 548674101055 548674101055 548674101223 0\nheard 4026531840 attempted 6 127.0.0.1 8080 127.0.0.1 - 12\nruns 4026531840 keepalived \nin 4026531840\nerror journal 1 186 186 failed ... Cannot assign requested address\nlogs searched\n"
    uptime: 192.86
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:   60748     654    0    0    0     0          0         0    60748     654    0    0    0     0       0          0
      /proc/net/dev:  vec0:  569825     503    0    0    0     0          0         0    30979     378    0    0    0     0       0          0
      /proc/net/dev: bond0:    1105      13    0    0    0     0          0         0     2592      39    0    0    0     0       0          0
      /proc/net/dev:member0-peer:    2592      39    0    0    0     0          0         0     1105      13    0    0    0     0       0          0
      /proc/net/dev:member0:    1105      13    0    0    0     0          0         0     2592      39    0    0    0     0       0          0
      /proc/net/dev:member1-peer:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:member1:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev: slow0:       0       0    0    0    0     0          0         0     1342       1    0    0    0     0       0          0
      /sys/class/net/member0/flags:0x1803
      /sys/class/net/bond0/carrier_changes:2
      /sys/class/net/member0-peer/carrier:1
      /sys/class/net/vec0/tx_queue_len:1000
      /sys/class/net/slow0/uevent:INTERFACE=slow0
      /sys/class/net/slow0/uevent:IFINDEX=8
      /sys/class/net/member0/carrier:1
      /sys/class/net/slow0/flags:0x183
      /sys/class/net/vec0/carrier:1
      /sys/class/net/member1/operstate:lowerlayerdown
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/member0-peer/operstate:up
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/member0-peer/mtu:1500
      /sys/class/net/member0/operstate:up
      /sys/class/net/vec0/statistics/rx_over_errors:0
      /sys/class/net/member1-peer/carrier_changes:1
      /sys/class/net/vec0/statistics/rx_length_errors:0
      /sys/class/net/lo/mtu:65536
      /sys/class/net/bond0/tx_queue_len:1000
      /sys/class/net/vec0/statistics/rx_crc_errors:0
      /sys/class/net/slow0/carrier_changes:0
      /sys/class/net/bond0/operstate:up
      /sys/class/net/member0-peer/tx_queue_len:1000
      /sys/class/net/member0/tx_queue_len:1000
      /sys/class/net/member1-peer/mtu:1500
      /sys/class/net/member1/uevent:INTERFACE=member1
      /sys/class/net/member1/uevent:IFINDEX=7
      /sys/class/net/member1/carrier_changes:1
      /sys/class/net/lo/flags:0x9
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/member0/mtu:1500
      /sys/class/net/vec0/flags:0x1003
      /sys/class/net/bond0/uevent:DEVTYPE=bond
      /sys/class/net/bond0/uevent:INTERFACE=bond0
      /sys/class/net/bond0/uevent:IFINDEX=3
      /sys/class/net/slow0/carrier:1
      /sys/class/net/member0/uevent:INTERFACE=member0
      /sys/class/net/member0/uevent:IFINDEX=5
      /sys/class/net/bond0/flags:0x1403
      /sys/class/net/member0-peer/uevent:INTERFACE=member0-peer
      /sys/class/net/member0-peer/uevent:IFINDEX=4
      /sys/class/net/member0/carrier_changes:2
      /sys/class/net/member1/flags:0x1803
      /sys/class/net/lo/carrier:1
      /sys/class/net/member0-peer/flags:0x1003
      /sys/class/net/vec0/uevent:INTERFACE=vec0
      /sys/class/net/vec0/uevent:IFINDEX=2
      /sys/class/net/slow0/operstate:unknown
      /sys/class/net/member1-peer/operstate:down
      /sys/class/net/vec0/operstate:unknown
      /sys/class/net/slow0/mtu:1400
      /sys/class/net/bond0/carrier:1
      /sys/class/net/member1-peer/uevent:INTERFACE=member1-peer
      /sys/class/net/member1-peer/uevent:IFINDEX=6
      /sys/class/net/vec0/mtu:1500
      /sys/class/net/member1/carrier:0
      /sys/class/net/member0-peer/carrier_changes:2
      /sys/class/net/member1-peer/tx_queue_len:1000
      /sys/class/net/vec0/queues/tx-0/tx_timeout:0
      /sys/class/net/slow0/tx_queue_len:1000
      /sys/class/net/member1/mtu:1500
      /sys/class/net/vec0/carrier_changes:0
      /sys/class/net/member1/tx_queue_len:1000
      /sys/class/net/bond0/mtu:1500
      /sys/class/net/member1-peer/flags:0x1002
      /sys/class/net/vec0/statistics/rx_missed_errors:0
      l /sys/class/net/vec0/device/driver -> uml-vector
      l /sys/class/net/member0/master -> bond0
      l /sys/class/net/member1/master -> bond0
    uptime: 97.97
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:  422222    1831    0    0    0     0          0         0   422222    1831    0    0    0     0       0          0
      /proc/net/dev:  vec0:  578277     665    0    0    0     0          0         0   153717     543    0    0    0     0       0          0
      /proc/net/dev: bond0:    1315      16    0    0    0     0          0         0     9104     159    0    0    0     0       0          0
      /proc/net/dev:member0-peer:    9104     159    0    0    0     0          0         0     1315      16    0    0    0     0       0          0
      /proc/net/dev:member0:    1315      16    0    0    0     0          0         0     9104     159    0    0    0     0       0          0
      /proc/net/dev:member1-peer:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:member1:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev: slow0:       0       0    0    0    0     0          0         0     1342       1    0    0    0     0       0          0
      /sys/class/net/member0/flags:0x1803
      /sys/class/net/bond0/carrier_changes:2
      /sys/class/net/member0-peer/carrier:1
      /sys/class/net/vec0/tx_queue_len:1000
      /sys/class/net/slow0/uevent:INTERFACE=slow0
      /sys/class/net/slow0/uevent:IFINDEX=8
      /sys/class/net/member0/carrier:1
      /sys/class/net/slow0/flags:0x183
      /sys/class/net/vec0/carrier:1
      /sys/class/net/member1/operstate:lowerlayerdown
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/member0-peer/operstate:up
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/member0-peer/mtu:1500
      /sys/class/net/member0/operstate:up
      /sys/class/net/vec0/statistics/rx_over_errors:0
      /sys/class/net/member1-peer/carrier_changes:1
      /sys/class/net/vec0/statistics/rx_length_errors:0
      /sys/class/net/lo/mtu:65536
      /sys/class/net/bond0/tx_queue_len:1000
      /sys/class/net/vec0/statistics/rx_crc_errors:0
      /sys/class/net/slow0/carrier_changes:0
      /sys/class/net/bond0/operstate:up
      /sys/class/net/member0-peer/tx_queue_len:1000
      /sys/class/net/member0/tx_queue_len:1000
      /sys/class/net/member1-peer/mtu:1500
      /sys/class/net/member1/uevent:INTERFACE=member1
      /sys/class/net/member1/uevent:IFINDEX=7
      /sys/class/net/member1/carrier_changes:1
      /sys/class/net/lo/flags:0x9
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/member0/mtu:1500
      /sys/class/net/vec0/flags:0x1003
      /sys/class/net/bond0/uevent:DEVTYPE=bond
      /sys/class/net/bond0/uevent:INTERFACE=bond0
      /sys/class/net/bond0/uevent:IFINDEX=3
      /sys/class/net/slow0/carrier:1
      /sys/class/net/member0/uevent:INTERFACE=member0
      /sys/class/net/member0/uevent:IFINDEX=5
      /sys/class/net/bond0/flags:0x1403
      /sys/class/net/member0-peer/uevent:INTERFACE=member0-peer
      /sys/class/net/member0-peer/uevent:IFINDEX=4
      /sys/class/net/member0/carrier_changes:2
      /sys/class/net/member1/flags:0x1803
      /sys/class/net/lo/carrier:1
      /sys/class/net/member0-peer/flags:0x1003
      /sys/class/net/vec0/uevent:INTERFACE=vec0
      /sys/class/net/vec0/uevent:IFINDEX=2
      /sys/class/net/slow0/operstate:unknown
      /sys/class/net/member1-peer/operstate:down
      /sys/class/net/vec0/operstate:unknown
      /sys/class/net/slow0/mtu:1400
      /sys/class/net/bond0/carrier:1
      /sys/class/net/member1-peer/uevent:INTERFACE=member1-peer
      /sys/class/net/member1-peer/uevent:IFINDEX=6
      /sys/class/net/vec0/mtu:1500
      /sys/class/net/member1/carrier:0
      /sys/class/net/member0-peer/carrier_changes:2
      /sys/class/net/member1-peer/tx_queue_len:1000
      /sys/class/net/vec0/queues/tx-0/tx_timeout:0
      /sys/class/net/slow0/tx_queue_len:1000
      /sys/class/net/member1/mtu:1500
      /sys/class/net/vec0/carrier_changes:0
      /sys/class/net/member1/tx_queue_len:1000
      /sys/class/net/bond0/mtu:1500
      /sys/class/net/member1-peer/flags:0x1002
      /sys/class/net/vec0/statistics/rx_missed_errors:0
    uptime: 215.71
  sockstat:
  - text: "4026531840 1\n4026532128 946\n\n/proc/1/net/sockstat:sockets: used 263\n/proc/1/net/sockstat:TCP: inuse 25 orphan 0 tw 120 alloc 148 mem 256\n/proc/1/net/sockstat:UDP: inuse 6 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 123\n/proc/1/net/sockstat6:UDP6: inuse 1\n/proc/1/net/protocols:sockets: listed 263\n/proc/946/net/sockstat:sockets: used 0\n/proc/946/net/sockstat:TCP: inuse 0 orphan 0 tw 0 alloc 149 mem 256\n/proc/946/net/sockstat:UDP: inuse 0 mem 0\n/proc/946/net/protocols:sockets: listed 0\n/proc/meminfo:MemTotal:         501172 kB\n/proc/meminfo:MemAvailable:     443556 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t3975488\n/proc/sys/net/ipv4/tcp_mem:3000\t4000\t6000\n/proc/sys/net/ipv4/udp_mem:11646\t15529\t23292\n/proc/sys/net/ipv4/tcp_max_orphans:4096\nkernel 6.1.176\npage 3652 913\n"
    uptime: 97.97
  - text: |
      4026531840 1
      4026532128 946

      /proc/1/net/sockstat:sockets: used 263
      /proc/1/net/sockstat:TCP: inuse 25 orphan 0 tw 0 alloc 148 mem 256
      /proc/1/net/sockstat:UDP: inuse 6 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 123
      /proc/1/net/sockstat6:UDP6: inuse 1
      /proc/1/net/protocols:sockets: listed 263
      /proc/946/net/sockstat:sockets: used 0
      /proc/946/net/sockstat:TCP: inuse 0 orphan 0 tw 0 alloc 148 mem 256
      /proc/946/net/sockstat:UDP: inuse 0 mem 0
      /proc/946/net/protocols:sockets: listed 0
    uptime: 219.14
  container_engine:
  - text: ''
    uptime: 97.97
  kube_proxy:
  - text: |
      absent
    uptime: 97.97
  silent_peers:
  - text: |
      read 2
      peer 4026531840 127.0.0.1 8080 0 0 8 0 2 447 127.0.0.1 33634
    uptime: 97.97
  routes:
  - text: |
      4026531840 1
      4026532128 946

      /proc/1/net/route:vec0 00000000 01005B0A 0003 0 00000000 0
      /proc/1/net/route:bond0
      /proc/1/net/route:slow0
      /proc/1/net/route:Iface
      /proc/1/net/ipv6_route:bond0
      /proc/946/net/route:Iface
    uptime: 97.97
  identity:
  - text: |
      hostname=web
      kernel=6.1.176
      boot_id=d89a107b-4e24-473a-a6d7-1a281c95fa11
      uid=0
      cpu0 8946 113 272 348 0 0 0 0 0 0
      btime 1798906157
      PRETTY_NAME="Debian GNU/Linux 13 (trixie)"
      VERSION_ID="13"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 97.97
  ports:
  - text: |
      4026531840 1
      4026532128 946

      range 1 32768 60999 28232 2 1 268
    uptime: 97.97
  rp_filter:
  - text: |
      in 4026531840
      member0-peer/rp_filter:2
      lo/rp_filter:2
      member0/rp_filter:2
      all/rp_filter:1
      default/rp_filter:2
      vec0/rp_filter:2
      bond0/rp_filter:2
      member1/rp_filter:2
      member1-peer/rp_filter:2
      slow0/rp_filter:2
    uptime: 97.97
  vhost:
  - text: |
      absent
    uptime: 97.97
  listen_queues:
  - text: |
      in 4026531840 98.66
      0      32         127.0.0.1:53   0.0.0.0:* ino:1623 sk:1 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096   127.0.0.53%lo:53   0.0.0.0:* uid:990 ino:798 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128          0.0.0.0:22   0.0.0.0:* ino:1304 sk:3 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096      127.0.0.54:53   0.0.0.0:* uid:990 ino:800 sk:4 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      4      3          127.0.0.1:8080 0.0.0.0:* ino:1757 sk:5 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d26)
      0      4096         0.0.0.0:5355 0.0.0.0:* uid:990 ino:783 sk:6 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128             [::]:22      [::]:* ino:1306 sk:7 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      8              [::1]:8081    [::]:* ino:1764 sk:8 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096            [::]:5355    [::]:* uid:990 ino:792 sk:9 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 98.47
  - text: |
      in 4026531840 164.84
      0      32         127.0.0.1:53   0.0.0.0:* ino:1623 sk:1 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096   127.0.0.53%lo:53   0.0.0.0:* uid:990 ino:798 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128          0.0.0.0:22   0.0.0.0:* ino:1304 sk:3 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096      127.0.0.54:53   0.0.0.0:* uid:990 ino:800 sk:4 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      4      3          127.0.0.1:8080 0.0.0.0:* ino:1757 sk:5 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d421)
      0      4096         0.0.0.0:5355 0.0.0.0:* uid:990 ino:783 sk:6 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128             [::]:22      [::]:* ino:1306 sk:7 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      8              [::1]:8081    [::]:* ino:1764 sk:8 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096            [::]:5355    [::]:* uid:990 ino:792 sk:9 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 163.77
  - text: |
      in 4026531840 167.99
      0      32         127.0.0.1:53   0.0.0.0:* ino:1623 sk:1 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096   127.0.0.53%lo:53   0.0.0.0:* uid:990 ino:798 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128          0.0.0.0:22   0.0.0.0:* ino:1304 sk:3 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096      127.0.0.54:53   0.0.0.0:* uid:990 ino:800 sk:4 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      4      3          127.0.0.1:8080 0.0.0.0:* ino:1757 sk:5 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d439)
      0      4096         0.0.0.0:5355 0.0.0.0:* uid:990 ino:783 sk:6 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128             [::]:22      [::]:* ino:1306 sk:7 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      8              [::1]:8081    [::]:* ino:1764 sk:8 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096            [::]:5355    [::]:* uid:990 ino:792 sk:9 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      server 963
    uptime: 167.08
  ipvs:
  - text: "4026531840 1 64\n4026532128 946 1\n\n/proc/946/net/ip_vs:IP Virtual Server version 1.2.1 (size=4096)\n/proc/946/net/ip_vs:TCP  0A010064:0050 wrr  \n/proc/946/net/ip_vs:  -> 0A010003:1F90      Masq    0      0          0         \n/proc/946/net/ip_vs:  -> 0A010002:1F90      Masq    3      0          0         \n\ntotal 946 0 0 0 0 0\ntotal 1 0 0 0 0 0\ntimeout 946 Timeout (tcp tcpfin udp): 800 30 200\nsysctl 946 conn_reuse_mode 1\nsysctl 946 conntrack 0\nsysctl 946 expire_nodest_conn 0\nsysctl 946 expire_quiescent_template 0\nlocal 946 127.0.0.0/8\nlocal 946 127.0.0.1\nlocal 946 ::1\ntimeout 1 Timeout (tcp tcpfin udp): 900 120 300\nsysctl 1 conn_reuse_mode 1\nsysctl 1 conntrack 0\nsysctl 1 expire_nodest_conn 0\nsysctl 1 expire_quiescent_template 0\nlocal 1 10.1.0.1\nlocal 1 10.1.0.100\nlocal 1 10.2.0.1\nlocal 1 10.91.0.10\nlocal 1 127.0.0.0/8\nlocal 1 127.0.0.1\nlocal 1 ::1\nlocal 1 fd01::1\nlocal 1 fe80::8037:3eff:fe8d:5122\nlocal 1 fe80::ccdc:5aff:fed9:4428\nlocal 1 fe80::fc58:b3ff:feb1:769b\n"
    uptime: 99.24
  - text: "4026531840 1 57\n4026532128 946 1\n\n/proc/946/net/ip_vs:IP Virtual Server version 1.2.1 (size=4096)\n/proc/946/net/ip_vs:TCP  0A010064:0050 wrr  \n/proc/946/net/ip_vs:  -> 0A010003:1F90      Masq    0      0          0         \n/proc/946/net/ip_vs:  -> 0A010002:1F90      Masq    3      0          0         \n\ntotal 946 0 0 0 0 0\ntotal 1 0 0 0 0 0\n"
    uptime: 173.55
  keepalived:
  - text: "-- process\n/proc/956/stat:956 (keepalived) S 1 956 956 0 -1 4194560 2791 0 71 0 125 0 0 0 20 0 1 0 8558 29491200 2397 18446744073709551615 365788139520 365788700777 548675050800 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788922928 365788957680 365788971008 548675051243 548675051276 548675051276 548675051491 0\n/proc/956/status:Uid:\t0\t0\t0\t0\n/proc/956/status:voluntary_ctxt_switches:\t2\n/proc/956/status:nonvoluntary_ctxt_switches:\t36\n/proc/956/schedstat:1250000000 200000000 38\n/proc/956/cgroup:0::/system.slice/keepalived.service\n/proc/958/stat:958 (keepalived) S 956 956 956 0 -1 4194624 210 492 3 11 11 1 12 1 20 0 1 0 8695 29491200 955 18446744073709551615 365788139520 365788700777 548675050800 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788922928 365788957680 365788971008 548675051243 548675051276 548675051276 548675051491 0\n/proc/958/status:Uid:\t0\t0\t0\t0\n/proc/958/status:voluntary_ctxt_switches:\t25\n/proc/958/status:nonvoluntary_ctxt_switches:\t7\n/proc/958/schedstat:120000000 90000000 32\n/proc/958/cgroup:0::/system.slice/keepalived.service\n-- net\n/proc/956/net/netstat:IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps\n/proc/956/net/netstat:IpExt: 0 0 6 32 0 0 623558 133175 294 1334 0 0 0 710 0 0 0 0\n/proc/956/net/snmp6:Ip6InMcastPkts                  \t54\n/proc/956/net/snmp6:Ip6OutMcastPkts                 \t42\n/proc/956/net/raw: 105: 00000000:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1676 2 00000000f5728d41 0\n/proc/956/net/raw: 105: 120000E0:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1675 2 000000006dbbff85 0\n/proc/956/net/igmp:1\tlo        :     1      V3\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:2\tvec0      :     2      V3\n/proc/956/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:3\tbond0     :     3      V3\n/proc/956/net/igmp:\t\t\t\t120000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:4\tmember0-peer:     1      V3\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:5\tmember0   :     1      V3\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:7\tmember1   :     1      V3\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:8\tslow0     :     1      V3\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp6:1    lo              ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:1    lo              ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:2    vec0            ff020000000000000000000000010003     1 00000004 0\n/proc/956/net/igmp6:2    vec0            ff0200000000000000000001ffb1769b     1 00000004 0\n/proc/956/net/igmp6:2    vec0            ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:2    vec0            ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:3    bond0           ff020000000000000000000000010003     1 00000004 0\n/proc/956/net/igmp6:3    bond0           ff0200000000000000000001ff000001     1 00000004 0\n/proc/956/net/igmp6:3    bond0           ff0200000000000000000001ffd94428     1 00000004 0\n/proc/956/net/igmp6:3    bond0           ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:3    bond0           ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:4    member0-peer    ff020000000000000000000000010003     1 00000004 0\n/proc/956/net/igmp6:4    member0-peer    ff0200000000000000000001ff8d5122     1 00000004 0\n/proc/956/net/igmp6:4    member0-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:4    member0-peer    ff010000000000000000000000000001\
      \     1 00000008 0\n/proc/956/net/igmp6:5    member0         ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:5    member0         ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:6    member1-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:6    member1-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:7    member1         ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:7    member1         ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:8    slow0           ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:8    slow0           ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/netstat:IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps\n/proc/958/net/netstat:IpExt: 0 0 6 32 0 0 623558 133175 294 1334 0 0 0 710 0 0 0 0\n/proc/958/net/snmp6:Ip6InMcastPkts                  \t54\n/proc/958/net/snmp6:Ip6OutMcastPkts                 \t42\n/proc/958/net/raw: 105: 00000000:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1676 2 00000000f5728d41 0\n/proc/958/net/raw: 105: 120000E0:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1675 2 000000006dbbff85 0\n/proc/958/net/igmp:1\tlo        :     1      V3\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:2\tvec0      :     2      V3\n/proc/958/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:3\tbond0     :     3      V3\n/proc/958/net/igmp:\t\t\t\t120000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:4\tmember0-peer:     1      V3\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:5\tmember0   :     1      V3\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:7\tmember1   :     1      V3\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:8\tslow0     :     1      V3\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp6:1    lo              ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:1    lo              ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:2    vec0            ff020000000000000000000000010003     1 00000004 0\n/proc/958/net/igmp6:2    vec0            ff0200000000000000000001ffb1769b     1 00000004 0\n/proc/958/net/igmp6:2    vec0            ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:2    vec0            ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:3    bond0           ff020000000000000000000000010003     1 00000004 0\n/proc/958/net/igmp6:3    bond0           ff0200000000000000000001ff000001     1 00000004 0\n/proc/958/net/igmp6:3    bond0           ff0200000000000000000001ffd94428     1 00000004 0\n/proc/958/net/igmp6:3    bond0           ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:3    bond0           ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:4    member0-peer    ff020000000000000000000000010003     1 00000004 0\n/proc/958/net/igmp6:4    member0-peer    ff0200000000000000000001ff8d5122     1 00000004 0\n/proc/958/net/igmp6:4    member0-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:4    member0-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:5    member0         ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:5    member0         ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:6    member1-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:6\
      \    member1-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:7    member1         ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:7    member1         ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:8    slow0           ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:8    slow0           ff010000000000000000000000000001     1 00000008 0\n-- host\ncpu  8954 1210 346 348 0 0 0 0 0 0\n-- links\n956 4026531840\n958 4026531840\nholds 956 1649\nholds 956 1649\nholds 956 1654\nholds 958 1649\nholds 958 1673\nholds 958 1674\nholds 958 1675\nholds 958 1676\nholds 958 1649\nholds 958 1654\nholds 958 1672\n-- addresses 4026531840\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n1: lo    inet6 ::1/128 scope host noprefixroute \\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n2: vec0    inet6 fe80::fc58:b3ff:feb1:769b/64 scope link proto kernel_ll \\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary proto keepalived bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fd01::1/64 scope global nodad \\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fe80::ccdc:5aff:fed9:4428/64 scope link proto kernel_ll \\       valid_lft forever preferred_lft forever\n4: member0-peer    inet6 fe80::8037:3eff:fe8d:5122/64 scope link proto kernel_ll \\       valid_lft forever preferred_lft forever\n8: slow0    inet 10.2.0.1/24 scope global slow0\\       valid_lft forever preferred_lft forever\n-- file 956 /etc/keepalived/keepalived.conf\nvrrp_instance VI_1 \n{\ninterface bond0\nvirtual_router_id 51\npriority 120\nvirtual_ipaddress \n{\n10.1.0.100/24\n}\n}\n-- file 958 /etc/keepalived/keepalived.conf\nvrrp_instance VI_1 \n{\ninterface bond0\nvirtual_router_id 51\npriority 120\nvirtual_ipaddress \n{\n10.1.0.100/24\n}\n}\n"
    uptime: 109.17
  - text: "-- process\n/proc/956/stat:956 (keepalived) S 1 956 956 0 -1 4194560 2791 0 71 0 125 0 0 0 20 0 1 0 8558 29491200 2397 18446744073709551615 365788139520 365788700777 548675050800 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788922928 365788957680 365788971008 548675051243 548675051276 548675051276 548675051491 0\n/proc/956/status:Uid:\t0\t0\t0\t0\n/proc/956/status:voluntary_ctxt_switches:\t2\n/proc/956/status:nonvoluntary_ctxt_switches:\t36\n/proc/956/schedstat:1250000000 200000000 38\n/proc/956/cgroup:0::/system.slice/keepalived.service\n/proc/958/stat:958 (keepalived) S 956 956 956 0 -1 4194624 210 492 3 11 18 1 12 1 20 0 1 0 8695 29491200 955 18446744073709551615 365788139520 365788700777 548675050800 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788922928 365788957680 365788971008 548675051243 548675051276 548675051276 548675051491 0\n/proc/958/status:Uid:\t0\t0\t0\t0\n/proc/958/status:voluntary_ctxt_switches:\t104\n/proc/958/status:nonvoluntary_ctxt_switches:\t15\n/proc/958/schedstat:190000000 260000000 119\n/proc/958/cgroup:0::/system.slice/keepalived.service\n-- net\n/proc/956/net/netstat:IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps\n/proc/956/net/netstat:IpExt: 0 0 6 111 0 0 875914 456705 294 4494 0 0 0 1705 0 0 0 0\n/proc/956/net/snmp6:Ip6InMcastPkts                  \t60\n/proc/956/net/snmp6:Ip6OutMcastPkts                 \t47\n/proc/956/net/raw: 105: 00000000:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1676 2 00000000f5728d41 0\n/proc/956/net/raw: 105: 120000E0:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1675 2 000000006dbbff85 0\n/proc/956/net/igmp:1\tlo        :     1      V3\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:2\tvec0      :     2      V3\n/proc/956/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:3\tbond0     :     3      V3\n/proc/956/net/igmp:\t\t\t\t120000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:4\tmember0-peer:     1      V3\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:5\tmember0   :     1      V3\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:7\tmember1   :     1      V3\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp:8\tslow0     :     1      V3\n/proc/956/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/956/net/igmp6:1    lo              ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:1    lo              ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:2    vec0            ff020000000000000000000000010003     1 00000004 0\n/proc/956/net/igmp6:2    vec0            ff0200000000000000000001ffb1769b     1 00000004 0\n/proc/956/net/igmp6:2    vec0            ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:2    vec0            ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:3    bond0           ff020000000000000000000000010003     1 00000004 0\n/proc/956/net/igmp6:3    bond0           ff0200000000000000000001ff000001     1 00000004 0\n/proc/956/net/igmp6:3    bond0           ff0200000000000000000001ffd94428     1 00000004 0\n/proc/956/net/igmp6:3    bond0           ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:3    bond0           ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:4    member0-peer    ff020000000000000000000000010003     1 00000004 0\n/proc/956/net/igmp6:4    member0-peer    ff0200000000000000000001ff8d5122     1 00000004 0\n/proc/956/net/igmp6:4    member0-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:4    member0-peer\
      \    ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:5    member0         ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:5    member0         ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:6    member1-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:6    member1-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:7    member1         ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:7    member1         ff010000000000000000000000000001     1 00000008 0\n/proc/956/net/igmp6:8    slow0           ff020000000000000000000000000001     1 0000000C 0\n/proc/956/net/igmp6:8    slow0           ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/netstat:IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps\n/proc/958/net/netstat:IpExt: 0 0 6 111 0 0 875914 456705 294 4494 0 0 0 1705 0 0 0 0\n/proc/958/net/snmp6:Ip6InMcastPkts                  \t60\n/proc/958/net/snmp6:Ip6OutMcastPkts                 \t47\n/proc/958/net/raw: 105: 00000000:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1676 2 00000000f5728d41 0\n/proc/958/net/raw: 105: 120000E0:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1675 2 000000006dbbff85 0\n/proc/958/net/igmp:1\tlo        :     1      V3\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:2\tvec0      :     2      V3\n/proc/958/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:3\tbond0     :     3      V3\n/proc/958/net/igmp:\t\t\t\t120000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:4\tmember0-peer:     1      V3\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:5\tmember0   :     1      V3\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:7\tmember1   :     1      V3\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp:8\tslow0     :     1      V3\n/proc/958/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/958/net/igmp6:1    lo              ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:1    lo              ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:2    vec0            ff020000000000000000000000010003     1 00000004 0\n/proc/958/net/igmp6:2    vec0            ff0200000000000000000001ffb1769b     1 00000004 0\n/proc/958/net/igmp6:2    vec0            ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:2    vec0            ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:3    bond0           ff020000000000000000000000010003     1 00000004 0\n/proc/958/net/igmp6:3    bond0           ff0200000000000000000001ff000001     1 00000004 0\n/proc/958/net/igmp6:3    bond0           ff0200000000000000000001ffd94428     1 00000004 0\n/proc/958/net/igmp6:3    bond0           ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:3    bond0           ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:4    member0-peer    ff020000000000000000000000010003     1 00000004 0\n/proc/958/net/igmp6:4    member0-peer    ff0200000000000000000001ff8d5122     1 00000004 0\n/proc/958/net/igmp6:4    member0-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:4    member0-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:5    member0         ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:5    member0         ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:6    member1-peer    ff020000000000000000000000000001\
      \     1 0000000C 0\n/proc/958/net/igmp6:6    member1-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:7    member1         ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:7    member1         ff010000000000000000000000000001     1 00000008 0\n/proc/958/net/igmp6:8    slow0           ff020000000000000000000000000001     1 0000000C 0\n/proc/958/net/igmp6:8    slow0           ff010000000000000000000000000001     1 00000008 0\n-- host\ncpu  9930 7264 766 804 0 0 0 0 0 0\n-- links\n956 4026531840\n958 4026531840\nholds 956 1649\nholds 956 1649\nholds 956 1654\nholds 958 1649\nholds 958 1673\nholds 958 1674\nholds 958 1675\nholds 958 1676\nholds 958 1649\nholds 958 1654\nholds 958 1672\n-- addresses 4026531840\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n1: lo    inet6 ::1/128 scope host noprefixroute \\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n2: vec0    inet6 fe80::fc58:b3ff:feb1:769b/64 scope link proto kernel_ll \\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary proto keepalived bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fd01::1/64 scope global nodad \\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fe80::ccdc:5aff:fed9:4428/64 scope link proto kernel_ll \\       valid_lft forever preferred_lft forever\n4: member0-peer    inet6 fe80::8037:3eff:fe8d:5122/64 scope link proto kernel_ll \\       valid_lft forever preferred_lft forever\n8: slow0    inet 10.2.0.1/24 scope global slow0\\       valid_lft forever preferred_lft forever\n"
    uptime: 188.83
  qdisc:
  - text: "in 4026531840\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc fq_codel 0: dev vec0 root refcnt 2 limit 10240p flows 1024 quantum 1514 target 5ms interval 100ms memory_limit 32Mb ecn drop_batch 64 \n Sent 71435 bytes 412 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n  maxpacket 0 drop_overlimit 0 new_flow_count 0 ecn_mark 0\n  new_flows_len 0 old_flows_len 0\nqdisc noqueue 0: dev bond0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev member0-peer root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev member0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev member1 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc tbf 5: dev slow0 root refcnt 2 rate 8bit burst 225b lat 3.34e+03s \n Sent 1342 bytes 1 pkt (dropped 0, overlimits 19 requeues 0) \n backlog 25498b 19p requeues 0\ndefault_qdisc fq_codel\n"
    uptime: 118.93
  - text: "in 4026531840\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc fq_codel 0: dev vec0 root refcnt 2 limit 10240p flows 1024 quantum 1514 target 5ms interval 100ms memory_limit 32Mb ecn drop_batch 64 \n Sent 160671 bytes 560 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n  maxpacket 0 drop_overlimit 0 new_flow_count 0 ecn_mark 0\n  new_flows_len 0 old_flows_len 0\nqdisc noqueue 0: dev bond0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev member0-peer root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev member0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev member1 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc tbf 5: dev slow0 root refcnt 2 rate 8bit burst 225b lat 3.34e+03s \n Sent 1342 bytes 1 pkt (dropped 0, overlimits 19 requeues 0) \n backlog 25498b 19p requeues 0\ndefault_qdisc fq_codel\n"
    uptime: 220.15
  udp_sockets:
  - text: "4026531840 1\n4026532128 946\n\n/proc/1/net/udp:  508: 0100007F:1414 00000000:0000 07 00000000:00001200 00:00000000 00000000     0        0 2023 2 0000000084bf809d 53         \n"
    uptime: 119.61
  - text: "4026531840 1\n4026532128 946\n\n/proc/1/net/udp:  508: 0100007F:1414 00000000:0000 07 00000000:00001200 00:00000000 00000000     0        0 2023 2 0000000084bf809d 255        \n\nholds 963 2023\n/proc/963/stat:963 (python3) S 1 963 963 0 -1 4194560 3630 0 65 0 269 0 0 0 20 0 1 0 8901 16699392 2944 18446744073709551615 4325376 7599353 548674100592 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 10436024 11028232 11509760 548674101017 548674101055 548674101055 548674101223 0\n/proc/963/cgroup:0::/system.slice/shop.service\n"
    uptime: 221.89
  units:
  - text: "way process 971 (sh) S 970 970 970 0 -1 4194368 698 36597 0 281 29 1 1143 87 39 19 1 0 9697 4218880 695 18446744073709551615 365788061696 365788142689 548679699920 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 365788171824 365788176960 365788192768 548679700335 548679700338 548679700338 548679700460 0 \nway process 970 (sh) S 865 970 970 0 -1 4194560 1686 0 43 0 47 3 0 0 20 0 1 0 9627 3489792 661 18446744073709551615 365788061696 365788142689 548679699920 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 365788171824 365788176960 365788192768 548679700335 548679700338 548679700338 548679700460 0 \nway process 865 (sshd-session) S 856 856 856 0 -1 4194624 1456 29957 0 607 67 5 1223 36 20 0 1 0 7234 20660224 1852 18446744073709551615 365788098560 365788802701 548678163712 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 365789153296 365789169424 365789184000 548678164165 548678164201 548678164201 548678164442 0 \nway process 856 (sshd-session) S 853 856 856 0 -1 4194560 1799 2746 80 35 113 3 155 3 20 0 1 0 6703 19677184 2762 18446744073709551615 365788098560 365788802701 548678163712 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 365789153296 365789169424 365789184000 548678164165 548678164201 548678164201 548678164442 0 \nway process 853 (sshd) S 1 853 853 0 -1 4194560 2483 0 9 0 96 4 0 2 20 0 1 0 6544 12009472 1871 18446744073709551615 365788082176 365788388141 548677717280 0 0 0 0 4096 81925 1 0 0 17 0 0 0 0 0 0 365788599408 365788611184 365788622848 548677717734 548677717752 548677717752 548677717993 0 \nway process 1 (systemd) S 0 1 1 0 -1 4194560 4291 124684 199 996 799 11 5454 188 20 0 1 0 4 23617536 3427 18446744073709551615 365788078080 365788133925 548674993680 0 0 0 671173123 4096 1260 1 0 0 17 0 0 0 0 0 0 365788174928 365788180496 365788188672 548674994073 548674994094 548674994094 548674994147 0 \nway connection \nway netns 4026531840\nmanager systemd\nType=simple\nMainPID=953\nKillMode=control-group\nId=dns.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=83936920\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=b1feb03f662143dda6c9c6b368bbf463\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-sysusers.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=28034352\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=b723af270acf4f18a4f7141cbbee73e9\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-journal-flush.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=27319754\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=b04c2a6dfe2c45d7b7a8697a39b07f29\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=ldconfig.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=47711164\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=320d7b8909914bc784fe4acb443b0e64\n\nBacklog=2147483647\nAccept=no\nListen=/run/systemd/io.systemd.Hostname (Stream)\nKillMode=control-group\nId=systemd-hostnamed.socket\nTriggers=systemd-hostnamed.service\nActiveState=active\nActiveEnterTimestampMonotonic=51426373\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=9c4f372c01de4b0a96695293a3bff2ad\n\nType=notify\nMainPID=853\nKillMode=process\nId=ssh.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=66718534\nCanReload=yes\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=07bf20c41ee349efa875c45beb7932f4\n\nBacklog=2147483647\nAccept=no\nListen=/run/systemd/journal/dev-log (Datagram)\nKillMode=control-group\nId=systemd-journald-dev-log.socket\nTriggers=systemd-journald.service\nActiveState=active\nActiveEnterTimestampMonotonic=13598619\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=edcfbbfe99cd4861ae6a504797971446\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-sysctl.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=26999407\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=551352dac21445089e533a54064bd547\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-remount-fs.service\n\
      Triggers=\nActiveState=active\nActiveEnterTimestampMonotonic=21459804\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=aec2c11d7994400ea71d539aea9732a4\n\nType=notify\nMainPID=808\nKillMode=control-group\nId=dbus.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=58458295\nCanReload=yes\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=7703e48b84d64010a2512d54b2ff9bf8\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-user-sessions.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=65817245\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=4dda551d7d8e48799ccb51c5b5a26a64\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-tmpfiles-setup.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=41407427\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=yes\nInvocationID=03785ceaebf4417b943e4f64ffa5ad87\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-modules-load.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=21186985\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=49be917895834aa79e10e735b994d9a8\n\nType=simple\nMainPID=946\nKillMode=control-group\nId=director.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=81227788\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=915dcfed51f145398fd2aebdd2599062\n\nType=notify-reload\nMainPID=809\nKillMode=control-group\nId=systemd-logind.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=60907346\nCanReload=yes\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=9c3e2d9bf66348eab0ece4af544a9b7a\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=kmod-static-nodes.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=20040426\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=97c7bbb51f824ce7ad823ea78d871ccb\n\nBacklog=2147483647\nAccept=yes\nListen=/run/ssh-unix-local/socket (Stream)\nKillMode=control-group\nId=sshd-unix-local.socket\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=51419198\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=5b33cf403872491a95ad463d70403493\n\nBacklog=2147483647\nAccept=yes\nListen=/run/systemd/io.systemd.sysext (Stream)\nKillMode=control-group\nId=systemd-sysext.socket\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=31931612\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=0165bdf880494c089117906f9cbbab7b\n\nType=simple\nMainPID=0\nKillMode=control-group\nId=broken.service\nTriggers=\nActiveState=failed\nActiveEnterTimestampMonotonic=87934240\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=5d10a3393b264e89932658526e0ea701\n\nType=simple\nMainPID=807\nKillMode=process\nId=cron.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=51604378\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=474d5c67c9be46229da24c3078caf80e\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=networking.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=63629540\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=9137eb14aa8246669f4090396fe52d01\n\nType=notify-reload\nMainPID=744\nKillMode=control-group\nId=systemd-resolved.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=35328597\nCanReload=yes\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=c52f02ba370d444d9266156e8872859d\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=user-runtime-dir@0.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=71651666\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=e5a02da25cf94124a8a153497699a58a\n\nType=simple\nMainPID=963\nKillMode=control-group\nId=shop.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=89050617\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=fe8659ba9bb24157a73f5d74fbb41e8c\n\nBacklog=2147483647\n\
      Accept=no\nListen=/run/initctl (FIFO)\nKillMode=control-group\nId=systemd-initctl.socket\nTriggers=systemd-initctl.service\nActiveState=active\nActiveEnterTimestampMonotonic=13586220\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=8a67c30e310a4f42819b6c9d86b941fe\n\nBacklog=2147483647\nAccept=yes\nListen=/run/systemd/io.systemd.Credentials (Stream)\nKillMode=control-group\nId=systemd-creds.socket\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=13579904\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=fe22a606a24340bdb5bb52cb4985ac7c\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-tmpfiles-setup-dev-early.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=25361298\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=d50ce0870ccf45e89645e1f616491571\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=ufw.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=35668878\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=4ca6af8455b04e47bf49d4c8302a9307\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-random-seed.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=26070806\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=a33d3e75ece54603b6a52878feddba9d\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-binfmt.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=41290846\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=15f5bfd1649741cb87c894ff281430cb\n\nBacklog=2147483647\nAccept=no\nListen=/run/dbus/system_bus_socket (Stream)\nKillMode=control-group\nId=dbus.socket\nTriggers=dbus.service\nActiveState=active\nActiveEnterTimestampMonotonic=51294613\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=e3bcceab20464d90801ea47bd0330f1d\n\nType=notify\nMainPID=718\nKillMode=control-group\nId=systemd-journald.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=23263139\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=a9532cf289164288ab91b6450aa5cace\n\nType=notify\nMainPID=956\nKillMode=control-group\nId=keepalived.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=87241625\nCanReload=yes\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=0a81941404b14c79a4c87f46906d9946\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-tmpfiles-setup-dev.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=31821382\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=f2e920edf602439fb4781befd018c3dc\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-update-done.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=51198542\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=3cf4db03b92c4a5fb92c7517848554bb\n\nBacklog=2147483647\nAccept=no\nListen=/run/systemd/journal/socket (Datagram)\nListen=/run/systemd/journal/stdout (Stream)\nKillMode=control-group\nId=systemd-journald.socket\nTriggers=systemd-journald.service\nActiveState=active\nActiveEnterTimestampMonotonic=13602935\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=388e0aa44a35461b94a4f388146a4f04\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-journal-catalog-update.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=48174885\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=83ae4d75786f442b926e48b993a1770f\n\n---\n/proc/718/cgroup:0::/system.slice/systemd-journald.service\n/proc/744/cgroup:0::/system.slice/systemd-resolved.service\n/proc/807/cgroup:0::/system.slice/cron.service\n/proc/808/cgroup:0::/system.slice/dbus.service\n/proc/809/cgroup:0::/system.slice/systemd-logind.service\n/proc/853/cgroup:0::/system.slice/ssh.service\n/proc/946/cgroup:0::/system.slice/director.service\n/proc/953/cgroup:0::/system.slice/dns.service\n/proc/956/cgroup:0::/system.slice/keepalived.service\n/proc/958/cgroup:0::/system.slice/keepalived.service\n\
      /proc/963/cgroup:0::/system.slice/shop.service\n"
    uptime: 120.71
  netns:
  - text: "total 2 own 4026531840 \nunread \n4026531840 1 57\n4026532128 946 1\n\n/proc/1/stat:1 (systemd) S 0 1 1 0 -1 4194560 4419 124684 199 996 1713 12 5454 188 20 0 1 0 4 23752704 3455 18446744073709551615 365788078080 365788133925 548674993680 0 0 0 671173123 4096 1260 1 0 0 17 0 0 0 0 0 0 365788174928 365788180496 365788188672 548674994073 548674994094 548674994094 548674994147 0\n/proc/1/cgroup:0::/init.scope\n/proc/1/mountinfo:42 39 0:4 net:[4026532128] /run/netns/director rw shared:91 - nsfs nsfs rw\n/proc/1/mountinfo:43 24 0:4 net:[4026532128] /run/netns/director rw shared:91 - nsfs nsfs rw\n/proc/946/stat:946 (sleep) S 1 946 946 0 -1 4194560 1663 0 3 0 77 1 0 0 20 0 1 0 8117 3063808 478 18446744073709551615 365788053504 365788073609 548674354560 0 0 0 0 4096 0 1 0 0 17 0 0 0 0 0 0 365788089136 365788090496 365788098560 548674354985 548674355009 548674355009 548674355177 0\n/proc/946/cgroup:0::/system.slice/director.service\n/proc/946/mountinfo:179 178 0:4 net:[4026532128] /run/netns/director rw shared:108 master:91 - nsfs nsfs rw\n/proc/946/mountinfo:180 173 0:4 net:[4026532128] /run/netns/director rw shared:109 master:91 - nsfs nsfs rw\n/proc/1/stat:1 (systemd) S 0 1 1 0 -1 4194560 4419 124684 199 996 1713 12 5454 188 20 0 1 0 4 23752704 3455 18446744073709551615 365788078080 365788133925 548674993680 0 0 0 671173123 4096 1260 1 0 0 17 0 0 0 0 0 0 365788174928 365788180496 365788188672 548674994073 548674994094 548674994094 548674994147 0\n/proc/self/mountinfo:42 39 0:4 net:[4026532128] /run/netns/director rw shared:91 - nsfs nsfs rw\n/proc/self/mountinfo:43 24 0:4 net:[4026532128] /run/netns/director rw shared:91 - nsfs nsfs rw\n/proc/self/status:CapEff:\t000001ffffffffff\n\n\n"
    uptime: 132.42
  socket_fds:
  - text: "unwalked 0\nspare 0\nended 4026531840 202 0\nended 4026532128 0 0\ndetached 2\ntuns 0\nlost 0\ntotal 267\nowner 1306 853\nowner 1623 953\nowner 1757 963\nowner 1764 963\nowner 1304 853\nowner 783 744\nowner 792 744\nowner 798 744\nowner 800 744\nholds 856 established=1 unix=3\nholds 946 unix=2\nholds 809 unix=4 netlink=3\nholds 807 unix=3\nholds 718 unix=13\nholds 963 close_wait_port=8081 close_wait_on_port=120 detached=1 udp=2 close_wait=120 established=4 unix=20 listen=2 syn_sent=9\nholds 744 udp=4 unix=6 listen=4 netlink=1\nholds 808 detached=1 unix=8\nholds 1 unix=30 netlink=3\nholds 853 unix=2 listen=2\nholds 953 udp=1 unix=1 listen=1 netlink=1\nholds 865 established=1 unix=3\nholds 958 unix=3 netlink=2 packet=1 raw=2\nholds 956 unix=3\n\n/proc/856/stat:856 (sshd-session) S 853 856 856 0 -1 4194560 1799 2746 80 35 113 3 155 3 20 0 1 0 6703 19677184 2762 18446744073709551615 365788098560 365788802701 548678163712 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 365789153296 365789169424 365789184000 548678164165 548678164201 548678164201 548678164442 0\n/proc/856/limits:Max open files            1024                 524288               files     \n/proc/856/cgroup:0::/user.slice/user-0.slice/session-1.scope\n/proc/946/stat:946 (sleep) S 1 946 946 0 -1 4194560 1663 0 3 0 77 1 0 0 20 0 1 0 8117 3063808 478 18446744073709551615 365788053504 365788073609 548674354560 0 0 0 0 4096 0 1 0 0 17 0 0 0 0 0 0 365788089136 365788090496 365788098560 548674354985 548674355009 548674355009 548674355177 0\n/proc/946/limits:Max open files            1024                 524288               files     \n/proc/946/cgroup:0::/system.slice/director.service\n/proc/809/stat:809 (systemd-logind) S 1 809 809 0 -1 4194560 2953 0 4 0 295 5 1 16 20 0 1 0 5206 18845696 2248 18446744073709551615 365788098560 365788256529 548679199824 0 0 0 81923 4096 0 1 0 0 17 0 0 0 0 0 0 365788332240 365788352592 365788360704 548679200280 548679200312 548679200312 548679200728 0\n/proc/809/limits:Max open files            524288               524288               files     \n/proc/809/cgroup:0::/system.slice/systemd-logind.service\n/proc/807/stat:807 (cron) S 1 807 807 0 -1 4194560 1698 0 19 0 123 2 0 0 20 0 1 0 5157 4370432 654 18446744073709551615 365788057600 365788087829 548675534176 0 0 0 0 0 65537 1 0 0 17 0 0 0 0 0 0 365788105008 365788107136 365788114944 548675534614 548675534632 548675534632 548675534825 0\n/proc/807/limits:Max open files            1024                 524288               files     \n/proc/807/cgroup:0::/system.slice/cron.service\n/proc/718/stat:718 (systemd-journal) S 1 718 718 0 -1 4194560 2889 182 11 1 247 2 7 2 20 0 1 0 1424 19914752 2179 18446744073709551615 365788073984 365788188713 548678069232 0 0 0 18946 4096 64 1 0 0 17 0 0 0 0 0 0 365788239888 365788248896 365788254208 548678069725 548678069759 548678069759 548678070230 0\n/proc/718/limits:Max open files            524288               524288               files     \n/proc/718/cgroup:0::/system.slice/systemd-journald.service\n/proc/963/stat:963 (python3) S 1 963 963 0 -1 4194560 3630 0 65 0 231 0 0 0 20 0 1 0 8901 16699392 2944 18446744073709551615 4325376 7599353 548674100592 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 10436024 11028232 11509760 548674101017 548674101055 548674101055 548674101223 0\n/proc/963/limits:Max open files            900                  900                  files     \n/proc/963/cgroup:0::/system.slice/shop.service\n/proc/744/stat:744 (systemd-resolve) S 1 744 744 0 -1 4194560 3679 179 66 0 284 2 7 3 20 0 1 0 2809 23916544 3546 18446744073709551615 365788098560 365788470473 548674591856 0 0 0 18947 4096 0 1 0 0 17 0 0 0 0 0 0 365788602352 365788618816 365788626944 548674592312 548674592346 548674592346 548674592726 0\n/proc/744/limits:Max open files            1024                 524288               files     \n/proc/744/cgroup:0::/system.slice/systemd-resolved.service\n/proc/808/stat:808 (dbus-daemon) S 1 808 808 0 -1 4194560 1984 0 24 0 200 1 0 0 20 0 1 0 5165 6991872 1111 18446744073709551615 365788082176 365788226625 548679355440 0 0 0 0\
      \ 4096 16385 1 0 0 17 0 0 0 0 0 0 365788289680 365788295632 365788303360 548679355953 548679356058 548679356058 548679356387 0\n/proc/808/limits:Max open files            524288               524288               files     \n/proc/808/cgroup:0::/system.slice/dbus.service\n/proc/1/stat:1 (systemd) S 0 1 1 0 -1 4194560 4419 124684 199 996 1713 12 5454 188 20 0 1 0 4 23752704 3455 18446744073709551615 365788078080 365788133925 548674993680 0 0 0 671173123 4096 1260 1 0 0 17 0 0 0 0 0 0 365788174928 365788180496 365788188672 548674994073 548674994094 548674994094 548674994147 0\n/proc/1/limits:Max open files            1073741816           1073741816           files     \n/proc/1/cgroup:0::/init.scope\n/proc/853/stat:853 (sshd) S 1 853 853 0 -1 4194560 2483 0 9 0 96 4 0 2 20 0 1 0 6544 12009472 1871 18446744073709551615 365788082176 365788388141 548677717280 0 0 0 0 4096 81925 1 0 0 17 0 0 0 0 0 0 365788599408 365788611184 365788622848 548677717734 548677717752 548677717752 548677717993 0\n/proc/853/limits:Max open files            1024                 524288               files     \n/proc/853/cgroup:0::/system.slice/ssh.service\n/proc/953/stat:953 (dnsmasq) S 1 953 953 0 -1 4194560 1958 0 37 0 80 1 0 0 20 0 1 0 8390 11087872 1188 18446744073709551615 365788082176 365788440569 548675878160 0 0 0 0 4096 92675 1 0 0 17 0 0 0 0 0 0 365788520752 365788539952 365788549120 548675878618 548675878718 548675878718 548675878886 0\n/proc/953/limits:Max open files            1024                 524288               files     \n/proc/953/cgroup:0::/system.slice/dns.service\n/proc/865/stat:865 (sshd-session) S 856 856 856 0 -1 4194624 1456 29957 0 607 73 5 1223 36 20 0 1 0 7234 20660224 1852 18446744073709551615 365788098560 365788802701 548678163712 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 365789153296 365789169424 365789184000 548678164165 548678164201 548678164201 548678164442 0\n/proc/865/limits:Max open files            1024                 524288               files     \n/proc/865/cgroup:0::/user.slice/user-0.slice/session-1.scope\n/proc/958/stat:958 (keepalived) S 956 956 956 0 -1 4194624 210 492 3 11 12 1 12 1 20 0 1 0 8695 29491200 955 18446744073709551615 365788139520 365788700777 548675050800 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788922928 365788957680 365788971008 548675051243 548675051276 548675051276 548675051491 0\n/proc/958/limits:Max open files            1024                 524288               files     \n/proc/958/cgroup:0::/system.slice/keepalived.service\n/proc/956/stat:956 (keepalived) S 1 956 956 0 -1 4194560 2791 0 71 0 125 0 0 0 20 0 1 0 8558 29491200 2397 18446744073709551615 365788139520 365788700777 548675050800 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788922928 365788957680 365788971008 548675051243 548675051276 548675051276 548675051491 0\n/proc/956/limits:Max open files            1024                 524288               files     \n/proc/956/cgroup:0::/system.slice/keepalived.service\n\ndr-x------ 2   0   0 0 Jan  2 16:09 /proc/1/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 16:10 /proc/1/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 16:09 /proc/718/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 16:10 /proc/718/ns/net -> net:[4026531840]\ndr-x------ 2 990 990 0 Jan  2 16:09 /proc/744/fd\nlrwxrwxrwx 1 990 990 0 Jan  2 16:10 /proc/744/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 16:10 /proc/807/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 16:10 /proc/807/ns/net -> net:[4026531840]\ndr-x------ 2 996 996 0 Jan  2 16:10 /proc/808/fd\nlrwxrwxrwx 1 996 996 0 Jan  2 16:10 /proc/808/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 16:10 /proc/809/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 16:10 /proc/809/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 16:10 /proc/853/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 16:10 /proc/853/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 16:10 /proc/856/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 16:10 /proc/856/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 16:10 /proc/865/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 16:10 /proc/865/ns/net -> net:[4026531840]\ndr-x------\
      \ 2   0   0 0 Jan  2 16:10 /proc/946/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 16:10 /proc/946/ns/net -> net:[4026532128]\ndr-x------ 2   0   0 0 Jan  2 16:10 /proc/953/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 16:10 /proc/953/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 16:10 /proc/956/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 16:10 /proc/956/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 16:10 /proc/958/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 16:10 /proc/958/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 16:10 /proc/963/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 16:10 /proc/963/ns/net -> net:[4026531840]\n"
    uptime: 133.35
  acceptors:
  - text: "holds 963 1757 159\n/proc/963/limits:Max open files            900                  900                  files     \n/proc/963/comm:python3\nsample 1\n/proc/963/task/963/stat:963 (python3) S 1 963 963 0 -1 4194560 3630 0 65 0 232 0 0 0 20 0 1 0 8901 16699392 2944 18446744073709551615 4325376 7599353 548674100592 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 10436024 11028232 11509760 548674101017 548674101055 548674101055 548674101223 0\n/proc/963/task/963/wchan:um_set_signals\nsample 2\n/proc/963/task/963/stat:963 (python3) S 1 963 963 0 -1 4194560 3630 0 65 0 232 0 0 0 20 0 1 0 8901 16699392 2944 18446744073709551615 4325376 7599353 548674100592 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 10436024 11028232 11509760 548674101017 548674101055 548674101055 548674101223 0\n/proc/963/task/963/wchan:um_set_signals\nsample 3\n/proc/963/task/963/stat:963 (python3) S 1 963 963 0 -1 4194560 3630 0 65 0 232 0 0 0 20 0 1 0 8901 16699392 2944 18446744073709551615 4325376 7599353 548674100592 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 10436024 11028232 11509760 548674101017 548674101055 548674101055 548674101223 0\n/proc/963/task/963/wchan:um_set_signals\n"
    uptime: 136.01
  addresses:
  - text: |
      4026531840 1
      4026532128 946

      /proc/1/net/if_inet6:

      via vec0 01005B0A fe:58:b3:b1:76:9b
      10.91.0.1        0x1         0x2         02:00:00:91:00:01     *        vec0

      2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\       valid_lft forever preferred_lft forever
    uptime: 140.85
  clock:
  - text: |
      now 1798906300
      clocksource timer
      daemon none
    uptime: 141.83
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 142.83
  keepalived_log:
  - text: |
      now 1798906302 +0000
      -- 0 journal
      from 1798906244.715867 -
      1798906244.715867 - keepalived[956]: Starting Keepalived
      from 1798906244.716703 -
      1798906244.815642 - keepalived[956]: Starting VRRP child
      1798906245.068670 - keepalived[958]: (VI_1) Entering BACKUP STATE (init)
      1798906245.079932 - keepalived[956]: Startup complete
      1798906248.621280 - keepalived[958]: (VI_1) Entering MASTER STATE
      -- others
    uptime: 143.25
  kernel_log:
  - text: "dmesg \n1 - - bond0: (slave member0): link status definitely up\n1 - - device slow0 entered promiscuous mode\n"
    uptime: 148.16
  net_config:
  - text: "= in 4026531840\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0 allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: vec0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc fq_codel state UNKNOWN mode DEFAULT group default qlen 1000\\    link/ether fe:58:b3:b1:76:9b brd ff:ff:ff:ff:ff:ff promiscuity 0 allmulti 0 minmtu 68 maxmtu 1500 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 65536 tso_max_segs 65535 gro_max_size 65536 parentbus platform parentdev uml-vector.0 \n3: bond0: <BROADCAST,MULTICAST,MASTER,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether ce:dc:5a:d9:44:28 brd ff:ff:ff:ff:ff:ff promiscuity 0 allmulti 0 minmtu 68 maxmtu 65535 \\    bond mode active-backup active_slave member0 miimon 100 updelay 0 downdelay 0 peer_notify_delay 0 use_carrier 1 arp_interval 0 arp_missed_max 2 arp_validate none arp_all_targets any primary_reselect always fail_over_mac none xmit_hash_policy layer2 resend_igmp 1 num_grat_arp 1 all_slaves_active 0 min_links 0 lp_interval 1 packets_per_slave 1 lacp_active on lacp_rate slow coupled_control on ad_select stable tlb_dynamic_lb 1 addrgenmode eui64 numtxqueues 16 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n4: member0-peer@member0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 82:37:3e:8d:51:22 brd ff:ff:ff:ff:ff:ff promiscuity 0 allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n5: member0@member0-peer: <BROADCAST,MULTICAST,SLAVE,UP,LOWER_UP> mtu 1500 qdisc noqueue master bond0 state UP mode DEFAULT group default qlen 1000\\    link/ether ce:dc:5a:d9:44:28 brd ff:ff:ff:ff:ff:ff promiscuity 0 allmulti 0 minmtu 68 maxmtu 65535 \\    veth \\    bond_slave state ACTIVE mii_status UP link_failure_count 0 perm_hwaddr ce:dc:5a:d9:44:28 queue_id 0 prio 0 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n6: member1-peer@member1: <BROADCAST,MULTICAST> mtu 1500 qdisc noop state DOWN mode DEFAULT group default qlen 1000\\    link/ether 0a:f8:39:ff:1a:45 brd ff:ff:ff:ff:ff:ff promiscuity 0 allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n7: member1@member1-peer: <NO-CARRIER,BROADCAST,MULTICAST,SLAVE,UP,M-DOWN> mtu 1500 qdisc noqueue master bond0 state LOWERLAYERDOWN mode DEFAULT group default qlen 1000\\    link/ether ce:dc:5a:d9:44:28 brd ff:ff:ff:ff:ff:ff promiscuity 0 allmulti 0 minmtu 68 maxmtu 65535 \\    veth \\    bond_slave state BACKUP mii_status DOWN link_failure_count 0 perm_hwaddr 2e:13:d1:f9:a7:54 queue_id 0 prio 0 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n8: slow0: <BROADCAST,NOARP,PROMISC,UP,LOWER_UP> mtu 1400 qdisc tbf state UNKNOWN mode DEFAULT group default qlen 1000\\    link/ether f6:d1:b0:0b:55:0d brd ff:ff:ff:ff:ff:ff promiscuity 1 allmulti 0 minmtu 0 maxmtu 0 \\    dummy addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 65536 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary proto keepalived bond0\\       valid_lft forever preferred_lft forever\n\
      8: slow0    inet 10.2.0.1/24 scope global slow0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n100:\tfrom 10.5.0.0/16 lookup 100 proto unspec\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nblackhole 10.8.0.0/16 table 100 proto boot scope global \nunicast default via 10.91.0.1 dev vec0 table main proto boot scope global onlink \nunicast 10.1.0.0/24 dev bond0 table main proto kernel scope link src 10.1.0.1 \nunicast 10.2.0.0/24 dev slow0 table main proto kernel scope link src 10.2.0.1 \nunicast 10.9.0.0/16 via 10.1.0.2 dev bond0 table main proto boot scope global metric 50 \nunicast 10.91.0.0/24 dev vec0 table main proto kernel scope link src 10.91.0.10 \nlocal 10.1.0.1 dev bond0 table local proto kernel scope host src 10.1.0.1 \nlocal 10.1.0.100 dev bond0 table local proto kernel scope host src 10.1.0.1 \nbroadcast 10.1.0.255 dev bond0 table local proto kernel scope link src 10.1.0.1 \nlocal 10.2.0.1 dev slow0 table local proto kernel scope host src 10.2.0.1 \nbroadcast 10.2.0.255 dev slow0 table local proto kernel scope link src 10.2.0.1 \nlocal 10.91.0.10 dev vec0 table local proto kernel scope host src 10.91.0.10 \nbroadcast 10.91.0.255 dev vec0 table local proto kernel scope link src 10.91.0.10 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host noprefixroute \\       valid_lft forever preferred_lft forever\n2: vec0    inet6 fe80::fc58:b3ff:feb1:769b/64 scope link proto kernel_ll \\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fd01::1/64 scope global nodad \\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fe80::ccdc:5aff:fed9:4428/64 scope link proto kernel_ll \\       valid_lft forever preferred_lft forever\n4: member0-peer    inet6 fe80::8037:3eff:fe8d:5122/64 scope link proto kernel_ll \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fd01::/64 dev bond0 table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev vec0 table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev member0-peer table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev bond0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fd01::1 dev bond0 table local proto kernel scope global metric 0 pref medium\nlocal fe80::8037:3eff:fe8d:5122 dev member0-peer table local proto kernel scope global metric 0 pref medium\nlocal fe80::ccdc:5aff:fed9:4428 dev bond0 table local proto kernel scope global metric 0 pref medium\nlocal fe80::fc58:b3ff:feb1:769b dev vec0 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev vec0 table local proto kernel scope global metric 256 pref medium\nmulticast ff00::/8 dev member0-peer table local proto kernel scope global metric 256 pref medium\nmulticast ff00::/8 dev bond0 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:777\ncore/rmem_default:212992\ncore/rmem_max:212992\ncore/wmem_default:212992\ncore/wmem_max:212992\ncore/netdev_budget:300\ncore/netdev_budget_usecs:20000\ncore/netdev_max_backlog:1000\ncore/default_qdisc:fq_codel\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:1\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno\
      \ cubic\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno cubic\nipv4/tcp_available_ulp:\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_slack_ns:100000\nipv4/tcp_congestion_control:cubic\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ehash_entries:8192\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:1048576\nipv4/tcp_low_latency:0\nipv4/tcp_max_orphans:4096\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:128\nipv4/tcp_max_tw_buckets:4096\nipv4/tcp_mem:3000\t4000\t6000\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t3975488\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t3975488\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_early_demux:1\nipv4/udp_l3mdev_accept:0\nipv4/udp_mem:11646\t15529\t23292\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv4/vs/am_droprate:10\nipv4/vs/amemthresh:1024\nipv4/vs/backup_only:0\nipv4/vs/cache_bypass:0\nipv4/vs/conn_reuse_mode:1\nipv4/vs/conntrack:0\nipv4/vs/debug_level:0\nipv4/vs/drop_entry:0\nipv4/vs/drop_packet:0\nipv4/vs/expire_nodest_conn:0\nipv4/vs/expire_quiescent_template:0\nipv4/vs/ignore_tunneled:0\nipv4/vs/nat_icmp_send:0\nipv4/vs/pmtu_disc:1\nipv4/vs/run_estimation:1\nipv4/vs/schedule_icmp:0\nipv4/vs/secure_tcp:0\nipv4/vs/sloppy_sctp:0\nipv4/vs/sloppy_tcp:0\nipv4/vs/snat_reroute:1\nipv4/vs/sync_persist_mode:0\nipv4/vs/sync_ports:1\nipv4/vs/sync_qlen_max:3882\nipv4/vs/sync_refresh_period:0\nipv4/vs/sync_retries:0\nipv4/vs/sync_sock_size:0\nipv4/vs/sync_threshold:3\t50\nipv4/vs/sync_version:1\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:4096\nnetfilter/nf_conntrack_max:5000\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/neigh/default/gc_thresh1:128\nipv4/neigh/default/gc_thresh2:512\nipv4/neigh/default/gc_thresh3:2000\nipv6/neigh/default/gc_thresh1:128\nipv6/neigh/default/gc_thresh2:512\nipv6/neigh/default/gc_thresh3:1024\nipv4/conf/all/forwarding:1\nipv4/conf/bond0/forwarding:1\nipv4/conf/default/forwarding:1\nipv4/conf/lo/forwarding:1\nipv4/conf/member0-peer/forwarding:1\nipv4/conf/member0/forwarding:1\nipv4/conf/member1-peer/forwarding:1\nipv4/conf/member1/forwarding:1\n\
      ipv4/conf/slow0/forwarding:1\nipv4/conf/vec0/forwarding:1\nipv6/conf/all/forwarding:0\nipv6/conf/bond0/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/lo/forwarding:0\nipv6/conf/member0-peer/forwarding:0\nipv6/conf/member0/forwarding:0\nipv6/conf/member1-peer/forwarding:0\nipv6/conf/member1/forwarding:0\nipv6/conf/slow0/forwarding:0\nipv6/conf/vec0/forwarding:0\nipv4/conf/all/rp_filter:1\nipv4/conf/bond0/rp_filter:2\nipv4/conf/default/rp_filter:2\nipv4/conf/lo/rp_filter:2\nipv4/conf/member0-peer/rp_filter:2\nipv4/conf/member0/rp_filter:2\nipv4/conf/member1-peer/rp_filter:2\nipv4/conf/member1/rp_filter:2\nipv4/conf/slow0/rp_filter:2\nipv4/conf/vec0/rp_filter:2\nipv4/conf/all/accept_local:0\nipv4/conf/bond0/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/member0-peer/accept_local:0\nipv4/conf/member0/accept_local:0\nipv4/conf/member1-peer/accept_local:0\nipv4/conf/member1/accept_local:0\nipv4/conf/slow0/accept_local:0\nipv4/conf/vec0/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/bond0/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/member0-peer/route_localnet:0\nipv4/conf/member0/route_localnet:0\nipv4/conf/member1-peer/route_localnet:0\nipv4/conf/member1/route_localnet:0\nipv4/conf/slow0/route_localnet:0\nipv4/conf/vec0/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/bond0/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/member0-peer/arp_filter:0\nipv4/conf/member0/arp_filter:0\nipv4/conf/member1-peer/arp_filter:0\nipv4/conf/member1/arp_filter:0\nipv4/conf/slow0/arp_filter:0\nipv4/conf/vec0/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/bond0/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/member0-peer/arp_ignore:0\nipv4/conf/member0/arp_ignore:0\nipv4/conf/member1-peer/arp_ignore:0\nipv4/conf/member1/arp_ignore:0\nipv4/conf/slow0/arp_ignore:0\nipv4/conf/vec0/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/bond0/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/member0-peer/arp_announce:0\nipv4/conf/member0/arp_announce:0\nipv4/conf/member1-peer/arp_announce:0\nipv4/conf/member1/arp_announce:0\nipv4/conf/slow0/arp_announce:0\nipv4/conf/vec0/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/bond0/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/member0-peer/proxy_arp:0\nipv4/conf/member0/proxy_arp:0\nipv4/conf/member1-peer/proxy_arp:0\nipv4/conf/member1/proxy_arp:0\nipv4/conf/slow0/proxy_arp:0\nipv4/conf/vec0/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/bond0/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/member0-peer/disable_ipv6:0\nipv6/conf/member0/disable_ipv6:0\nipv6/conf/member1-peer/disable_ipv6:0\nipv6/conf/member1/disable_ipv6:0\nipv6/conf/slow0/disable_ipv6:1\nipv6/conf/vec0/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/bond0/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/member0-peer/accept_ra:1\nipv6/conf/member0/accept_ra:1\nipv6/conf/member1-peer/accept_ra:1\nipv6/conf/member1/accept_ra:1\nipv6/conf/slow0/accept_ra:1\nipv6/conf/vec0/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\nnameserver 127.0.0.1\nsearch shop.example\noptions ndots:2\n= firewall\ntool iptables-legacy\n# Generated by iptables-save v1.8.11 on Sat Jan  2 16:11:48 2027\n*filter\n:INPUT ACCEPT [967:733312]\n:FORWARD ACCEPT [0:0]\n:OUTPUT ACCEPT [995:304312]\n-A INPUT -p udp -m udp --dport 7000 -j DROP\nCOMMIT\n# Completed on Sat Jan  2 16:11:48 2027\ntool ip6tables-legacy\ntool nft\ntool none\n= in 4026532128\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0 allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1:\
      \ lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \ncomplete\n= ipv6 unused\n::1/128\n"
    uptime: 148.81
  resolver:
  - text: |
      conf
      nameserver 127.0.0.1
      search shop.example
      options ndots:2
      ---
      asked 127.0.0.1 answered 10 1 80
      behind 10.91.0.2 silent
    uptime: 151.67
  route_rules:
  - text: "0:\tfrom all lookup local\n100:\tfrom 10.5.0.0/16 lookup 100\n32766:\tfrom all lookup main\n32767:\tfrom all lookup default\n\nlocal 10\nmain 5\n100 1\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary proto keepalived bond0\\       valid_lft forever preferred_lft forever\n8: slow0    inet 10.2.0.1/24 scope global slow0\\       valid_lft forever preferred_lft forever\nipv6\n0:\tfrom all lookup local\n32766:\tfrom all lookup main\n"
    uptime: 157.86
  veths:
  - text: |+
      4026531840 1
      4026532128 946

      4: member0-peer@member0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\    link/ether 82:37:3e:8d:51:22 brd ff:ff:ff:ff:ff:ff
      5: member0@member0-peer: <BROADCAST,MULTICAST,SLAVE,UP,LOWER_UP> mtu 1500 qdisc noqueue master bond0 state UP mode DEFAULT group default qlen 1000\    link/ether ce:dc:5a:d9:44:28 brd ff:ff:ff:ff:ff:ff
      6: member1-peer@member1: <BROADCAST,MULTICAST> mtu 1500 qdisc noop state DOWN mode DEFAULT group default qlen 1000\    link/ether 0a:f8:39:ff:1a:45 brd ff:ff:ff:ff:ff:ff
      7: member1@member1-peer: <NO-CARRIER,BROADCAST,MULTICAST,SLAVE,UP,M-DOWN> mtu 1500 qdisc noqueue master bond0 state LOWERLAYERDOWN mode DEFAULT group default qlen 1000\    link/ether ce:dc:5a:d9:44:28 brd ff:ff:ff:ff:ff:ff

    uptime: 160.81
  unix_queues:
  - text: |
      queue 4026531840 2005 16 1 17 17 /run/shop.sock
      unmanaged 2005
    uptime: 161.88
  - text: |
      queue 4026531840 2005 16 1 17 17 /run/shop.sock
      unmanaged 2005
    uptime: 165.4
  - text: "queue 4026531840 2005 16 1 17 17 /run/shop.sock\nunmanaged 2005\nowner 2005 963 python3 \nserver 963\n"
    uptime: 242.18
  certificates:
  - text: |
      now 1798906329
    uptime: 171.67
  container_network:
  - text: |
      none
    uptime: 172.72
  sysctl_net:
  - text: "in 4026531840\n/proc/sys/net/core/somaxconn:777\n/proc/sys/net/core/netdev_budget:300\n/proc/sys/net/core/netdev_budget_usecs:20000\n/proc/sys/net/core/netdev_max_backlog:1000\n/proc/sys/net/core/rmem_max:212992\n/proc/sys/net/core/wmem_max:212992\n/proc/sys/net/ipv4/ip_forward:1\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/ipfrag_high_thresh:4194304\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_orphans:4096\n/proc/sys/net/ipv4/tcp_max_syn_backlog:128\n/proc/sys/net/ipv4/tcp_max_tw_buckets:4096\n/proc/sys/net/ipv4/tcp_mem:3000\t4000\t6000\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t3975488\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t3975488\n/proc/sys/net/ipv4/udp_mem:11646\t15529\t23292\n/proc/sys/net/ipv4/vs/expire_nodest_conn:0\n/proc/sys/net/ipv4/conf/all/rp_filter:1\n/proc/sys/net/ipv4/conf/default/rp_filter:2\n/proc/sys/net/ipv4/neigh/default/gc_thresh1:128\n/proc/sys/net/ipv4/neigh/default/gc_thresh2:512\n/proc/sys/net/ipv4/neigh/default/gc_thresh3:2000\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/ipv6/ip6frag_high_thresh:4194304\n/proc/sys/net/ipv6/neigh/default/gc_thresh1:128\n/proc/sys/net/ipv6/neigh/default/gc_thresh2:512\n/proc/sys/net/ipv6/neigh/default/gc_thresh3:1024\n/proc/sys/net/netfilter/nf_conntrack_buckets:4096\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:5000\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 175.87
  packet_filter:
  - text: "lost 245 0\never 271\ntool iptables-legacy\nseconds 5.64\ndeny\t7\tiptables-legacy\tfilter\tINPUT\t\t-A INPUT -p udp -m udp --dport 7000 -j DROP\ntotal\t182\tiptables-legacy\tfilter\tINPUT\t\t-A INPUT -p udp -m udp --dport 7000 -j DROP\ncaller tool iptables-legacy\ncaller *filter\ncaller :INPUT ACCEPT [1299:839258]\ncaller COMMIT\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n1: lo    inet6 ::1/128 scope host noprefixroute \\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n2: vec0    inet6 fe80::fc58:b3ff:feb1:769b/64 scope link proto kernel_ll \\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary proto keepalived bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fd01::1/64 scope global nodad \\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fe80::ccdc:5aff:fed9:4428/64 scope link proto kernel_ll \\       valid_lft forever preferred_lft forever\n4: member0-peer    inet6 fe80::8037:3eff:fe8d:5122/64 scope link proto kernel_ll \\       valid_lft forever preferred_lft forever\n8: slow0    inet 10.2.0.1/24 scope global slow0\\       valid_lft forever preferred_lft forever\nrules  ip\ntool iptables-legacy\n*filter\n:INPUT ACCEPT [1299:839258]\n:FORWARD ACCEPT [0:0]\n:OUTPUT ACCEPT [1428:433020]\n[182:6188] -A INPUT -p udp -m udp --dport 7000 -j DROP\nCOMMIT\n"
    stderr: |-
      cat: '/proc/net/xt_recent/*': No such file or directory
      cat: '/proc/net/xt_recent/*': No such file or directory
    uptime: 180.02
  forwarding:
  - text: |+
      4026531840 1
      4026532128 946

    uptime: 216.67
  next_hops:
  - text: |+
      4026531840 1
      4026532128 946

    uptime: 217.43
  nics:
  - text: ''
    uptime: 218.16
  tracked_flows:
  - text: |
      size 0
    uptime: 220.91
  left_open:
  - text: |
      watched
      stalled 4026531840 unix-listener 2005 963 8.8 0 1 0 17 0 flags=,certain,overflowed /run/shop.sock
      service 2005 0 150 0 0 0
      stalled 4026531840 udp 2023 963 8.8 0 1 0 4608 0 flags=,growing,certain,overflowed 0100007F:1414
      service 2023 0 150 0 0 0
      stalled 4026531840 tcp-listener 1757 963 8.8 144 1 0 4 0 flags=,certain,overflowed,timed 127.0.0.1:8080
      service 1757 0 150 0 0 0
      /proc/963/stat:963 (python3) S 1 963 963 0 -1 4194560 3630 0 65 0 278 0 0 0 20 0 1 0 8901 16699392 2944 18446744073709551615 4325376 7599353 548674100592 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 10436024 11028232 11509760 548674101017 548674101055 548674101055 548674101223 0
      /proc/963/cgroup:0::/system.slice/shop.service
      seconds 104.26
      close_wait 963 100 100 42830
    uptime: 224.64
