host: web
taken: '2027-01-02T15:58:13Z'
root: true
root_reason: ''
host_key: ''
probes:
  bonding:
  - text: |
      4026531840 1
      4026532128 898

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
    uptime: 68.22
  - text: |
      4026531840 1
      4026532128 898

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
    uptime: 181.83
  kernel_tables:
  - text: "4026531840 1\n4026532128 898\n\nmachine yes\nMemAvailable:     433928 kB\n/proc/net/softnet_stat:000004fa 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000\n/proc/net/stat/arp_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/arp_cache:00000009 00000009 00000000 00000001   00000014 00000001 00000000   00000000         00000000         00000003         00000000       00000000            00000000\n/proc/net/stat/ndisc_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/ndisc_cache:0000000d 0000000d 00000000 00000001   00000000 00000000 00000000   00000000         00000000         00000002         00000000       00000000            00000000\n/proc/sys/fs/file-nr:676\t0\t9223372036854775807\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n/proc/898/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/898/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 68.22
  - text: "4026531840 1\n4026532128 898\n\nmachine yes\nMemAvailable:     435116 kB\n/proc/net/softnet_stat:00000ac2 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000\n/proc/net/stat/arp_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/arp_cache:0000000a 0000000a 00000000 00000001   00000016 00000003 00000001   00000000         00000000         0000000b         00000000       00000000            00000000\n/proc/net/stat/ndisc_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/ndisc_cache:0000000d 0000000d 00000000 00000001   00000000 00000000 00000000   00000000         00000000         0000000a         00000000       00000000            00000000\n/proc/sys/fs/file-nr:674\t0\t9223372036854775807\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n/proc/898/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/898/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 190.58
  tcp_ext:
  - text: |
      4026531840 1
      4026532128 898

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 120 0 0 0 0 128 1 2 55 55 185 249 44 0 0 0 0 0 0 0 0 0 0 15 0 0 0 0 0 34 0 0 0 0 0 0 2 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 6 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 34 170 0 0 0 0 0 0 0 0 0 0 0 0 0 0 294 0 0 0 0 0 0 34 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 6 25 0 0 601376 86169 294 1054 0 0 0 598 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates
      /proc/1/net/snmp:Ip: 1 64 598 0 0 0 0 0 557 545 0 0 0 0 0 0 0 0 0
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 145 125 0 0 129 1130 1025 34 0 20 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 6 0 19 68 19 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutForwDatagrams Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6OutDatagrams Udp6RcvbufErrors Udp6SndbufErrors Udp6InCsumErrors Udp6MemErrors
      /proc/1/net/snmp6:Six: 652 0 0 0 0 640 0 0 0 0 0 0 0 0 0 12 0 0 9 0 0 0 0
      /proc/898/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/netstat:IpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp:Ip: 1 64 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 68.22
  - text: |
      4026531840 1
      4026532128 898

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 120 0 0 0 0 128 1 2 790 790 185 264 130 0 0 0 0 0 0 0 0 0 0 260 0 0 0 0 0 524 0 0 0 0 0 27 2 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 6 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 524 298 0 0 0 0 0 0 0 0 0 0 0 0 0 0 422 0 0 0 0 0 0 524 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 6 149 0 0 991428 558131 294 6014 0 0 0 2082 0 0 0 0
      /proc/1/net/snmp:Ip: 1 64 2082 0 0 0 0 0 1672 2000 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Icmp: 3 3 0 3 0 0 0 0 0 0 0 0 0 0 3 0 0 0 3 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 390 125 0 0 129 1993 1398 524 0 20 0
      /proc/1/net/snmp:Udp: 10 0 264 565 264 0 0 0 0
      /proc/1/net/snmp6:Six: 662 0 0 0 0 648 0 0 0 0 0 0 0 0 0 12 0 0 9 0 0 0 0
      /proc/898/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/netstat:IpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp:Ip: 1 64 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/898/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 192.15
  tcp_retransmits:
  - text: |+
      4026531840 1
      4026532128 898

    uptime: 68.22
  - text: |
      4026531840 1
      4026532128 898

      row 4026531840 SYN-SENT 1 127.0.0.1:58046 127.0.0.1:8080 2 2 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:58104 127.0.0.1:8080 1 1 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:58038 127.0.0.1:8080 2 2 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:58092 127.0.0.1:8080 1 1 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:58068 127.0.0.1:8080 1 1 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:58034 127.0.0.1:8080 2 2 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:58052 127.0.0.1:8080 2 2 524 65535 0 0
      row 4026531840 SYN-SENT 1 127.0.0.1:58078 127.0.0.1:8080 1 1 524 65535 0 0
    uptime: 193.64
  failing_flows:
  - text: ''
    uptime: 68.22
  - text: "read 2\nuses 0100007F:1F90\nin 4026531840\nlook 218.49\nlistener 127.0.0.1 8080\nlistener 0.0.0.0 5355\nlistener 0.0.0.0 22\nlistener 127.0.0.53 53\nlistener 127.0.0.54 53\nlistener 127.0.0.1 53\nlistener :: 5355\nlistener :: 22\nlistener ::1 8081\ngroup unanswered 0 127.0.0.1 8080 127.0.0.1 10 2.0 0.0 0 0\ngroup waiting 1 - 8080 127.0.0.1 4 159.5 0.0 0 0\nlook 220.08\nlistener 127.0.0.1 8080\nlistener 0.0.0.0 5355\nlistener 0.0.0.0 22\nlistener 127.0.0.53 53\nlistener 127.0.0.54 53\nlistener 127.0.0.1 53\nlistener :: 5355\nlistener :: 22\nlistener ::1 8081\nacceptor 8080 912\ngroup unanswered 0 127.0.0.1 8080 127.0.0.1 10 2.0 0.0 0 912\ngroup waiting 1 - 8080 127.0.0.1 4 161.2 0.0 0 0\n/proc/912/stat:912 (python3) S 1 912 912 0 -1 4194560 2585 0 68 0 320 4 0 0 20 0 1 0 5471 16171008 2826 18446744073709551615 4321280 7138889 548680949120 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 9702856 11005272 11292672 548680949528 548680949566 548680949566 548680949735 0\n/proc/912/stat:912 (python3) S 1 912 912 0 -1 4194560 2585 0 68 0 321 4 0 0 20 0 1 0 5471 16171008 2826 18446744073709551615 4321280 7138889 548680949120 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 9702856 11005272 11292672 548680949528 548680949566 548680949566 548680949735 0\nheard 4026531840 attempted 6 127.0.0.1 8080 127.0.0.1 - 12\nruns 4026531840 keepalived \nin 4026531840\nlogs searched\n"
    uptime: 215.48
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:   77710     709    0    0    0     0          0         0    77710     709    0    0    0     0       0          0
      /proc/net/dev:  vec0:  569001     483    0    0    0     0          0         0    32995     412    0    0    0     0       0          0
      /proc/net/dev: bond0:    1105      13    0    0    0     0          0         0     2772      43    0    0    0     0       0          0
      /proc/net/dev:member0-peer:    2772      43    0    0    0     0          0         0     1105      13    0    0    0     0       0          0
      /proc/net/dev:member0:    1105      13    0    0    0     0          0         0     2772      43    0    0    0     0       0          0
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
    uptime: 68.22
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:  602636    2416    0    0    0     0          0         0   602636    2416    0    0    0     0       0          0
      /proc/net/dev:  vec0:  577213     642    0    0    0     0          0         0   142855     572    0    0    0     0       0          0
      /proc/net/dev: bond0:    1315      16    0    0    0     0          0         0    12270     218    0    0    0     0       0          0
      /proc/net/dev:member0-peer:   12270     218    0    0    0     0          0         0     1315      16    0    0    0     0       0          0
      /proc/net/dev:member0:    1315      16    0    0    0     0          0         0    12270     218    0    0    0     0       0          0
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
    uptime: 240.51
  sockstat:
  - text: "4026531840 1\n4026532128 898\n\n/proc/1/net/sockstat:sockets: used 253\n/proc/1/net/sockstat:TCP: inuse 25 orphan 0 tw 120 alloc 148 mem 256\n/proc/1/net/sockstat:UDP: inuse 6 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 123\n/proc/1/net/sockstat6:UDP6: inuse 1\n/proc/1/net/protocols:sockets: listed 253\n/proc/898/net/sockstat:sockets: used 0\n/proc/898/net/sockstat:TCP: inuse 0 orphan 0 tw 0 alloc 148 mem 256\n/proc/898/net/sockstat:UDP: inuse 0 mem 0\n/proc/898/net/protocols:sockets: listed 0\n/proc/meminfo:MemTotal:         489520 kB\n/proc/meminfo:MemAvailable:     433928 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t3882656\n/proc/sys/net/ipv4/tcp_mem:3000\t4000\t6000\n/proc/sys/net/ipv4/udp_mem:11373\t15166\t22746\n/proc/sys/net/ipv4/tcp_max_orphans:8192\nkernel 6.1.176\npage 3480 870\n"
    uptime: 68.22
  - text: |
      4026531840 1
      4026532128 898

      /proc/1/net/sockstat:sockets: used 253
      /proc/1/net/sockstat:TCP: inuse 25 orphan 0 tw 0 alloc 148 mem 256
      /proc/1/net/sockstat:UDP: inuse 6 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 123
      /proc/1/net/sockstat6:UDP6: inuse 1
      /proc/1/net/protocols:sockets: listed 253
      /proc/898/net/sockstat:sockets: used 0
      /proc/898/net/sockstat:TCP: inuse 0 orphan 0 tw 0 alloc 148 mem 256
      /proc/898/net/sockstat:UDP: inuse 0 mem 0
      /proc/898/net/protocols:sockets: listed 0
    uptime: 244.91
  container_engine:
  - text: ''
    uptime: 68.22
  kube_proxy:
  - text: |
      absent
    uptime: 68.22
  silent_peers:
  - text: |
      read 2
      peer 4026531840 127.0.0.1 8080 0 0 8 0 2 481 127.0.0.1 42484
    uptime: 68.22
  routes:
  - text: |
      4026531840 1
      4026532128 898

      /proc/1/net/route:vec0 00000000 01005B0A 0003 0 00000000 0
      /proc/1/net/route:bond0
      /proc/1/net/route:slow0
      /proc/1/net/route:Iface
      /proc/1/net/ipv6_route:bond0
      /proc/898/net/route:Iface
    uptime: 68.22
  identity:
  - text: |
      hostname=web
      kernel=6.1.176
      boot_id=75bc73ff-302e-44ca-b1c8-afb4955c4c95
      uid=0
      cpu0 5814 234 241 519 0 0 1 0 0 0
      btime 1798905430
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 68.22
  ports:
  - text: |
      4026531840 1
      4026532128 898

      range 1 32768 60999 28232 2 1 268
    uptime: 68.22
  rp_filter:
  - text: |
      in 4026531840
      member0-peer/rp_filter:0
      lo/rp_filter:0
      member0/rp_filter:0
      all/rp_filter:1
      default/rp_filter:0
      vec0/rp_filter:0
      bond0/rp_filter:0
      member1/rp_filter:0
      member1-peer/rp_filter:0
      slow0/rp_filter:2
    uptime: 68.22
  vhost:
  - text: |
      absent
    uptime: 68.22
  listen_queues:
  - text: |
      in 4026531840 69.88
      4      3          127.0.0.1:8080 0.0.0.0:* ino:1110 sk:1 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d61)
      0      4096         0.0.0.0:5355 0.0.0.0:* uid:997 ino:532 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128          0.0.0.0:22   0.0.0.0:* ino:736 sk:3 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096   127.0.0.53%lo:53   0.0.0.0:* uid:997 ino:544 sk:4 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096      127.0.0.54:53   0.0.0.0:* uid:997 ino:546 sk:5 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      32         127.0.0.1:53   0.0.0.0:* ino:1009 sk:6 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096            [::]:5355    [::]:* uid:997 ino:540 sk:7 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128             [::]:22      [::]:* ino:745 sk:8 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      8              [::1]:8081    [::]:* ino:1115 sk:9 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 69.36
  - text: |
      in 4026531840 171.93
      4      3          127.0.0.1:8080 0.0.0.0:* ino:1110 sk:1 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d664)
      0      4096         0.0.0.0:5355 0.0.0.0:* uid:997 ino:532 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128          0.0.0.0:22   0.0.0.0:* ino:736 sk:3 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096   127.0.0.53%lo:53   0.0.0.0:* uid:997 ino:544 sk:4 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096      127.0.0.54:53   0.0.0.0:* uid:997 ino:546 sk:5 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      32         127.0.0.1:53   0.0.0.0:* ino:1009 sk:6 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096            [::]:5355    [::]:* uid:997 ino:540 sk:7 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128             [::]:22      [::]:* ino:745 sk:8 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      8              [::1]:8081    [::]:* ino:1115 sk:9 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 170.64
  - text: |
      in 4026531840 177.25
      4      3          127.0.0.1:8080 0.0.0.0:* ino:1110 sk:1 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d697)
      0      4096         0.0.0.0:5355 0.0.0.0:* uid:997 ino:532 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128          0.0.0.0:22   0.0.0.0:* ino:736 sk:3 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096   127.0.0.53%lo:53   0.0.0.0:* uid:997 ino:544 sk:4 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096      127.0.0.54:53   0.0.0.0:* uid:997 ino:546 sk:5 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      32         127.0.0.1:53   0.0.0.0:* ino:1009 sk:6 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      4096            [::]:5355    [::]:* uid:997 ino:540 sk:7 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128             [::]:22      [::]:* ino:745 sk:8 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      8              [::1]:8081    [::]:* ino:1115 sk:9 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      server 912
    uptime: 175.8
  ipvs:
  - text: "4026531840 1 54\n4026532128 898 1\n\n/proc/898/net/ip_vs:IP Virtual Server version 1.2.1 (size=4096)\n/proc/898/net/ip_vs:TCP  0A010064:0050 wrr  \n/proc/898/net/ip_vs:  -> 0A010003:1F90      Masq    0      0          0         \n/proc/898/net/ip_vs:  -> 0A010002:1F90      Masq    3      0          0         \n\ntotal 898 0 0 0 0 0\ntotal 1 0 0 0 0 0\nnot-read configuration private\nunread 1 keepalived\ntimeout 898 Timeout (tcp tcpfin udp): 800 30 200\nsysctl 898 conn_reuse_mode 1\nsysctl 898 conntrack 0\nsysctl 898 expire_nodest_conn 0\nsysctl 898 expire_quiescent_template 0\nlocal 898 127.0.0.0/8\nlocal 898 127.0.0.1\nlocal 898 ::1\ntimeout 1 Timeout (tcp tcpfin udp): 900 120 300\nsysctl 1 conn_reuse_mode 1\nsysctl 1 conntrack 0\nsysctl 1 expire_nodest_conn 0\nsysctl 1 expire_quiescent_template 0\nlocal 1 10.1.0.1\nlocal 1 10.1.0.100\nlocal 1 10.2.0.1\nlocal 1 10.91.0.10\nlocal 1 127.0.0.0/8\nlocal 1 127.0.0.1\nlocal 1 ::1\nlocal 1 fd01::1\nlocal 1 fe80::c8a:e8ff:fe40:aec7\nlocal 1 fe80::6078:9bff:fe68:f0c8\nlocal 1 fe80::f4a0:8aff:fed3:e2d8\n"
    uptime: 79.48
  - text: "4026531840 1 54\n4026532128 898 1\n\n/proc/898/net/ip_vs:IP Virtual Server version 1.2.1 (size=4096)\n/proc/898/net/ip_vs:TCP  0A010064:0050 wrr  \n/proc/898/net/ip_vs:  -> 0A010003:1F90      Masq    0      0          0         \n/proc/898/net/ip_vs:  -> 0A010002:1F90      Masq    3      0          0         \n\ntotal 898 0 0 0 0 0\ntotal 1 0 0 0 0 0\n"
    uptime: 186.27
  keepalived:
  - text: "-- process\n/proc/909/stat:909 (keepalived) S 908 908 908 0 -1 4194624 237 0 2 0 19 1 0 0 20 0 1 0 5281 29704192 864 18446744073709551615 365788135424 365788654237 548676865344 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788870320 365788920064 365788934144 548676865770 548676865803 548676865803 548676866019 0\n/proc/909/status:Uid:\t0\t0\t0\t0\n/proc/909/status:voluntary_ctxt_switches:\t40\n/proc/909/status:nonvoluntary_ctxt_switches:\t11\n/proc/909/schedstat:210000000 210000000 51\n/proc/909/cgroup:0::/system.slice/keepalived.service\n/proc/908/stat:908 (keepalived) S 1 908 908 0 -1 4194560 1731 0 69 0 125 1 0 0 20 0 1 0 5146 29704192 2498 18446744073709551615 365788135424 365788654237 548676865344 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788870320 365788920064 365788934144 548676865770 548676865803 548676865803 548676866019 0\n/proc/908/status:Uid:\t0\t0\t0\t0\n/proc/908/status:voluntary_ctxt_switches:\t2\n/proc/908/status:nonvoluntary_ctxt_switches:\t34\n/proc/908/schedstat:1260000000 180000000 36\n/proc/908/cgroup:0::/system.slice/keepalived.service\n-- net\n/proc/909/net/netstat:IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps\n/proc/909/net/netstat:IpExt: 0 0 6 50 0 0 680360 183321 294 2054 0 0 0 890 0 0 0 0\n/proc/909/net/snmp6:Ip6InMcastPkts                  \t56\n/proc/909/net/snmp6:Ip6OutMcastPkts                 \t43\n/proc/909/net/raw: 162: 00000000:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1056 2 000000009e1d9d53 0\n/proc/909/net/raw: 162: 120000E0:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1055 2 000000007e5e731a 0\n/proc/909/net/igmp:1\tlo        :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:2\tvec0      :     2      V3\n/proc/909/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:3\tbond0     :     3      V3\n/proc/909/net/igmp:\t\t\t\t120000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:4\tmember0-peer:     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:5\tmember0   :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:7\tmember1   :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:8\tslow0     :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp6:1    lo              ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:1    lo              ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:2    vec0            ff020000000000000000000000010003     1 00000004 0\n/proc/909/net/igmp6:2    vec0            ff0200000000000000000001ff68f0c8     1 00000004 0\n/proc/909/net/igmp6:2    vec0            ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:2    vec0            ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:3    bond0           ff020000000000000000000000010003     1 00000004 0\n/proc/909/net/igmp6:3    bond0           ff0200000000000000000001ff000001     1 00000004 0\n/proc/909/net/igmp6:3    bond0           ff0200000000000000000001ff40aec7     1 00000004 0\n/proc/909/net/igmp6:3    bond0           ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:3    bond0           ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:4    member0-peer    ff020000000000000000000000010003     1 00000004 0\n/proc/909/net/igmp6:4    member0-peer    ff0200000000000000000001ffd3e2d8     1 00000004 0\n/proc/909/net/igmp6:4    member0-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:4    member0-peer    ff010000000000000000000000000001\
      \     1 00000008 0\n/proc/909/net/igmp6:5    member0         ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:5    member0         ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:6    member1-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:6    member1-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:7    member1         ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:7    member1         ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:8    slow0           ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:8    slow0           ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/netstat:IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps\n/proc/908/net/netstat:IpExt: 0 0 6 50 0 0 680360 183321 294 2054 0 0 0 890 0 0 0 0\n/proc/908/net/snmp6:Ip6InMcastPkts                  \t56\n/proc/908/net/snmp6:Ip6OutMcastPkts                 \t43\n/proc/908/net/raw: 162: 00000000:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1056 2 000000009e1d9d53 0\n/proc/908/net/raw: 162: 120000E0:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1055 2 000000007e5e731a 0\n/proc/908/net/igmp:1\tlo        :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:2\tvec0      :     2      V3\n/proc/908/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:3\tbond0     :     3      V3\n/proc/908/net/igmp:\t\t\t\t120000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:4\tmember0-peer:     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:5\tmember0   :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:7\tmember1   :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:8\tslow0     :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp6:1    lo              ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:1    lo              ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:2    vec0            ff020000000000000000000000010003     1 00000004 0\n/proc/908/net/igmp6:2    vec0            ff0200000000000000000001ff68f0c8     1 00000004 0\n/proc/908/net/igmp6:2    vec0            ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:2    vec0            ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:3    bond0           ff020000000000000000000000010003     1 00000004 0\n/proc/908/net/igmp6:3    bond0           ff0200000000000000000001ff000001     1 00000004 0\n/proc/908/net/igmp6:3    bond0           ff0200000000000000000001ff40aec7     1 00000004 0\n/proc/908/net/igmp6:3    bond0           ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:3    bond0           ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:4    member0-peer    ff020000000000000000000000010003     1 00000004 0\n/proc/908/net/igmp6:4    member0-peer    ff0200000000000000000001ffd3e2d8     1 00000004 0\n/proc/908/net/igmp6:4    member0-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:4    member0-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:5    member0         ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:5    member0         ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:6    member1-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:6\
      \    member1-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:7    member1         ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:7    member1         ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:8    slow0           ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:8    slow0           ff010000000000000000000000000001     1 00000008 0\n-- host\ncpu  5865 2594 398 519 0 0 1 0 0 0\n-- links\n908 4026531840\n909 4026531840\nholds 908 1029\nholds 908 1029\nholds 908 1034\nholds 909 1029\nholds 909 1051\nholds 909 1052\nholds 909 1053\nholds 909 1055\nholds 909 1056\nholds 909 1029\nholds 909 1034\n-- addresses 4026531840\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n1: lo    inet6 ::1/128 scope host noprefixroute \\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n2: vec0    inet6 fe80::6078:9bff:fe68:f0c8/64 scope link \\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fd01::1/64 scope global nodad \\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fe80::c8a:e8ff:fe40:aec7/64 scope link \\       valid_lft forever preferred_lft forever\n4: member0-peer    inet6 fe80::f4a0:8aff:fed3:e2d8/64 scope link \\       valid_lft forever preferred_lft forever\n8: slow0    inet 10.2.0.1/24 scope global slow0\\       valid_lft forever preferred_lft forever\n-- file 908 /etc/keepalived/keepalived.conf\nvrrp_instance VI_1 \n{\ninterface bond0\nvirtual_router_id 51\npriority 120\nvirtual_ipaddress \n{\n10.1.0.100/24\n}\n}\n"
    uptime: 92.74
  - text: "-- process\n/proc/909/stat:909 (keepalived) S 908 908 908 0 -1 4194624 237 0 2 0 36 1 0 0 20 0 1 0 5281 29704192 864 18446744073709551615 365788135424 365788654237 548676865344 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788870320 365788920064 365788934144 548676865770 548676865803 548676865803 548676866019 0\n/proc/909/status:Uid:\t0\t0\t0\t0\n/proc/909/status:voluntary_ctxt_switches:\t157\n/proc/909/status:nonvoluntary_ctxt_switches:\t27\n/proc/909/schedstat:380000000 530000000 184\n/proc/909/cgroup:0::/system.slice/keepalived.service\n/proc/908/stat:908 (keepalived) S 1 908 908 0 -1 4194560 1731 0 69 0 125 1 0 0 20 0 1 0 5146 29704192 2498 18446744073709551615 365788135424 365788654237 548676865344 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788870320 365788920064 365788934144 548676865770 548676865803 548676865803 548676866019 0\n/proc/908/status:Uid:\t0\t0\t0\t0\n/proc/908/status:voluntary_ctxt_switches:\t2\n/proc/908/status:nonvoluntary_ctxt_switches:\t34\n/proc/908/schedstat:1260000000 180000000 36\n/proc/908/cgroup:0::/system.slice/keepalived.service\n-- net\n/proc/909/net/netstat:IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps\n/proc/909/net/netstat:IpExt: 0 0 6 167 0 0 1048232 619299 294 6734 0 0 0 2291 0 0 0 0\n/proc/909/net/snmp6:Ip6InMcastPkts                  \t62\n/proc/909/net/snmp6:Ip6OutMcastPkts                 \t48\n/proc/909/net/raw: 162: 00000000:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1056 2 000000009e1d9d53 0\n/proc/909/net/raw: 162: 120000E0:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1055 2 000000007e5e731a 0\n/proc/909/net/igmp:1\tlo        :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:2\tvec0      :     2      V3\n/proc/909/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:3\tbond0     :     3      V3\n/proc/909/net/igmp:\t\t\t\t120000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:4\tmember0-peer:     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:5\tmember0   :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:7\tmember1   :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp:8\tslow0     :     1      V3\n/proc/909/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/909/net/igmp6:1    lo              ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:1    lo              ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:2    vec0            ff020000000000000000000000010003     1 00000004 0\n/proc/909/net/igmp6:2    vec0            ff0200000000000000000001ff68f0c8     1 00000004 0\n/proc/909/net/igmp6:2    vec0            ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:2    vec0            ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:3    bond0           ff020000000000000000000000010003     1 00000004 0\n/proc/909/net/igmp6:3    bond0           ff0200000000000000000001ff000001     1 00000004 0\n/proc/909/net/igmp6:3    bond0           ff0200000000000000000001ff40aec7     1 00000004 0\n/proc/909/net/igmp6:3    bond0           ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:3    bond0           ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:4    member0-peer    ff020000000000000000000000010003     1 00000004 0\n/proc/909/net/igmp6:4    member0-peer    ff0200000000000000000001ffd3e2d8     1 00000004 0\n/proc/909/net/igmp6:4    member0-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:4    member0-peer   \
      \ ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:5    member0         ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:5    member0         ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:6    member1-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:6    member1-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:7    member1         ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:7    member1         ff010000000000000000000000000001     1 00000008 0\n/proc/909/net/igmp6:8    slow0           ff020000000000000000000000000001     1 0000000C 0\n/proc/909/net/igmp6:8    slow0           ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/netstat:IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps\n/proc/908/net/netstat:IpExt: 0 0 6 167 0 0 1048232 619299 294 6734 0 0 0 2291 0 0 0 0\n/proc/908/net/snmp6:Ip6InMcastPkts                  \t62\n/proc/908/net/snmp6:Ip6OutMcastPkts                 \t48\n/proc/908/net/raw: 162: 00000000:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1056 2 000000009e1d9d53 0\n/proc/908/net/raw: 162: 120000E0:0070 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1055 2 000000007e5e731a 0\n/proc/908/net/igmp:1\tlo        :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:2\tvec0      :     2      V3\n/proc/908/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:3\tbond0     :     3      V3\n/proc/908/net/igmp:\t\t\t\t120000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:\t\t\t\tFC0000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:4\tmember0-peer:     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:5\tmember0   :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:7\tmember1   :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp:8\tslow0     :     1      V3\n/proc/908/net/igmp:\t\t\t\t010000E0     1 0:00000000\t\t0\n/proc/908/net/igmp6:1    lo              ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:1    lo              ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:2    vec0            ff020000000000000000000000010003     1 00000004 0\n/proc/908/net/igmp6:2    vec0            ff0200000000000000000001ff68f0c8     1 00000004 0\n/proc/908/net/igmp6:2    vec0            ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:2    vec0            ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:3    bond0           ff020000000000000000000000010003     1 00000004 0\n/proc/908/net/igmp6:3    bond0           ff0200000000000000000001ff000001     1 00000004 0\n/proc/908/net/igmp6:3    bond0           ff0200000000000000000001ff40aec7     1 00000004 0\n/proc/908/net/igmp6:3    bond0           ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:3    bond0           ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:4    member0-peer    ff020000000000000000000000010003     1 00000004 0\n/proc/908/net/igmp6:4    member0-peer    ff0200000000000000000001ffd3e2d8     1 00000004 0\n/proc/908/net/igmp6:4    member0-peer    ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:4    member0-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:5    member0         ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:5    member0         ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:6    member1-peer    ff020000000000000000000000000001 \
      \    1 0000000C 0\n/proc/908/net/igmp6:6    member1-peer    ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:7    member1         ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:7    member1         ff010000000000000000000000000001     1 00000008 0\n/proc/908/net/igmp6:8    slow0           ff020000000000000000000000000001     1 0000000C 0\n/proc/908/net/igmp6:8    slow0           ff010000000000000000000000000001     1 00000008 0\n-- host\ncpu  6630 12412 1042 957 0 0 2 0 0 0\n-- links\n908 4026531840\n909 4026531840\nholds 908 1029\nholds 908 1029\nholds 908 1034\nholds 909 1029\nholds 909 1051\nholds 909 1052\nholds 909 1053\nholds 909 1055\nholds 909 1056\nholds 909 1029\nholds 909 1034\n-- addresses 4026531840\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n1: lo    inet6 ::1/128 scope host noprefixroute \\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n2: vec0    inet6 fe80::6078:9bff:fe68:f0c8/64 scope link \\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fd01::1/64 scope global nodad \\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fe80::c8a:e8ff:fe40:aec7/64 scope link \\       valid_lft forever preferred_lft forever\n4: member0-peer    inet6 fe80::f4a0:8aff:fed3:e2d8/64 scope link \\       valid_lft forever preferred_lft forever\n8: slow0    inet 10.2.0.1/24 scope global slow0\\       valid_lft forever preferred_lft forever\n"
    uptime: 209.96
  qdisc:
  - text: "in 4026531840\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc pfifo_fast 0: dev vec0 root refcnt 2 bands 3 priomap 1 2 2 2 1 2 0 0 1 1 1 1 1 1 1 1\n Sent 63617 bytes 441 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev bond0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev member0-peer root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev member0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev member1 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc tbf 5: dev slow0 root refcnt 2 rate 8bit burst 225b lat 3.34e+03s \n Sent 1342 bytes 1 pkt (dropped 0, overlimits 19 requeues 0) \n backlog 25498b 19p requeues 0\ndefault_qdisc pfifo_fast\n"
    uptime: 110.16
  - text: "in 4026531840\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc pfifo_fast 0: dev vec0 root refcnt 2 bands 3 priomap 1 2 2 2 1 2 0 0 1 1 1 1 1 1 1 1\n Sent 149773 bytes 589 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev bond0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev member0-peer root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev member0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev member1 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc tbf 5: dev slow0 root refcnt 2 rate 8bit burst 225b lat 3.34e+03s \n Sent 1342 bytes 1 pkt (dropped 0, overlimits 19 requeues 0) \n backlog 25498b 19p requeues 0\ndefault_qdisc pfifo_fast\n"
    uptime: 246.22
  udp_sockets:
  - text: "4026531840 1\n4026532128 898\n\n/proc/1/net/udp:  166: 0100007F:1414 00000000:0000 07 00000000:00001200 00:00000000 00000000     0        0 1374 2 00000000acfb4adc 103        \n"
    uptime: 110.97
  - text: "4026531840 1\n4026532128 898\n\n/proc/1/net/udp:  166: 0100007F:1414 00000000:0000 07 00000000:00001200 00:00000000 00000000     0        0 1374 2 00000000acfb4adc 374        \n\nholds 912 1374\n/proc/912/stat:912 (python3) S 1 912 912 0 -1 4194560 2585 0 68 0 338 4 0 0 20 0 1 0 5471 16171008 2826 18446744073709551615 4321280 7138889 548680949120 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 9702856 11005272 11292672 548680949528 548680949566 548680949566 548680949735 0\n/proc/912/cgroup:0::/system.slice/shop.service\n"
    uptime: 248.09
  units:
  - text: "way process 919 (sh) S 918 918 918 0 -1 4194368 741 41646 0 466 53 1 2582 160 39 19 1 0 6607 4112384 659 18446744073709551615 365788061696 365788138425 548675354064 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 365788167728 365788172864 365788188672 548675354479 548675354482 548675354482 548675354604 0 \nway process 918 (sh) S 809 918 918 0 -1 4194560 1656 0 42 0 122 2 0 0 20 0 1 0 6407 3391488 613 18446744073709551615 365788061696 365788138425 548675354064 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 365788167728 365788172864 365788188672 548675354479 548675354482 548675354482 548675354604 0 \nway process 809 (sshd) S 808 809 809 0 -1 4194560 2628 28674 31 867 206 7 1400 48 20 0 1 0 3331 18391040 2821 18446744073709551615 365788098560 365788943245 548676570400 0 0 0 0 4096 81926 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548676570851 548676570872 548676570872 548676571113 0 \nway process 808 (sshd) S 1 808 808 0 -1 4194560 1493 0 44 0 71 2 0 0 20 0 1 0 3239 15806464 2290 18446744073709551615 365788098560 365788943245 548682034480 0 0 0 0 4096 81925 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548682034918 548682034936 548682034936 548682035177 0 \nway process 1 (systemd) S 0 1 1 0 -1 4194560 4812 80112 191 699 624 16 3629 200 20 0 1 0 8 20410368 2948 18446744073709551615 365788069888 365788106989 548676423184 0 0 0 671173123 4096 1260 1 0 0 17 0 0 0 0 0 0 365788131472 365788135440 365788143616 548676423577 548676423598 548676423598 548676423651 0 \nway connection \nway netns 4026531840\nmanager systemd\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-update-utmp.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=19048006\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=b3c1cbe976d74580a05c0ccd8af2932d\n\nBacklog=2147483647\nAccept=no\nListen=/run/systemd/journal/dev-log (Datagram)\nKillMode=control-group\nId=systemd-journald-dev-log.socket\nTriggers=systemd-journald.service\nActiveState=active\nActiveEnterTimestampMonotonic=8268424\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=857099b2124f4cce81e6df643ccb5237\n\nBacklog=2147483647\nAccept=no\nListen=/run/systemd/journal/socket (Datagram)\nListen=/run/systemd/journal/stdout (Stream)\nKillMode=control-group\nId=systemd-journald.socket\nTriggers=systemd-journald.service\nActiveState=active\nActiveEnterTimestampMonotonic=8273283\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=608e49cbb06d460191bcd6d5db76b262\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-tmpfiles-setup-dev.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=13989900\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=860ad745aff740a88abf0d98a97eee9a\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-binfmt.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=16872932\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=b641f01f295c4a59800b290140e9a115\n\nType=simple\nMainPID=905\nKillMode=control-group\nId=dns.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=49296220\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=15b4caaea0544947aa5d8ddf2e78b9a7\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=user-runtime-dir@0.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=37256718\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=e4618d0c61c548b88a85b26b68e1318f\n\nType=notify\nMainPID=770\nKillMode=control-group\nId=dbus.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=25500016\nCanReload=yes\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=a3b7b0cc48294d85a65611861ac8214f\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-user-sessions.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=32063407\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=dc5a0b80a09f496d9d921f2eab0218bf\n\nType=simple\nMainPID=912\nKillMode=control-group\n\
      Id=shop.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=54800583\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=4fb0564d06b64a1b836afb11e4624735\n\nType=simple\nMainPID=898\nKillMode=control-group\nId=director.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=46775257\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=4a6088e15d084e97a0d6b2abf72ba8bc\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-tmpfiles-setup.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=17419739\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=yes\nInvocationID=284234ced5204b9fa32cb0ef9b295614\n\nType=forking\nMainPID=0\nKillMode=process\nId=ipvsadm.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=32575516\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=242611c0b7934ddfad28eabdb4a234e3\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-random-seed.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=12332655\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=8c725dd401364bdebd47cfc54712b42a\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-sysctl.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=12820939\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=e8e3bb2c40b345ce8208a04a409ca3a1\n\nType=dbus\nMainPID=771\nKillMode=control-group\nId=systemd-logind.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=28001068\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=b3679b696b854c249b55237e6d2df728\n\nType=notify\nMainPID=709\nKillMode=control-group\nId=systemd-journald.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=11581239\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=52c21cecc2e14f989d5a43801a1db5c1\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=ufw.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=14626877\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=36cbd561d33c4e418b2fba84a1c6d760\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=networking.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=29599772\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=84d0b62648e94edd84477740065bfe2d\n\nType=notify\nMainPID=808\nKillMode=process\nId=ssh.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=33287883\nCanReload=yes\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=a12fcf14913f4b24aced61a976bc14e1\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-journal-flush.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=13364865\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=cf19581e08004d39bb70988402247e4b\n\nType=simple\nMainPID=0\nKillMode=control-group\nId=broken.service\nTriggers=\nActiveState=failed\nActiveEnterTimestampMonotonic=53819323\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=82cad1997d9c43cbad0addc9cf5e25a6\n\nType=notify\nMainPID=908\nKillMode=control-group\nId=keepalived.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=53027067\nCanReload=yes\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=485a489f7c79476bbbb772796791318f\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-sysusers.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=13116547\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=ce37a28da34a429daaf63cf3efa2c87a\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-modules-load.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=10363234\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=b0b408bb3c21455a8f16d81b8cb7288e\n\nBacklog=2147483647\nAccept=no\nListen=audit 1 (Netlink)\nKillMode=control-group\nId=systemd-journald-audit.socket\nTriggers=systemd-journald.service\n\
      ActiveState=active\nActiveEnterTimestampMonotonic=8261442\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=9422606a28ee4a6cb07a9c55dce5a512\n\nBacklog=2147483647\nAccept=no\nListen=/run/initctl (FIFO)\nKillMode=control-group\nId=systemd-initctl.socket\nTriggers=systemd-initctl.service\nActiveState=active\nActiveEnterTimestampMonotonic=8253867\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=a4e6d0b444ca4f8f9f4af7a6c9bd7722\n\nType=notify\nMainPID=738\nKillMode=control-group\nId=systemd-resolved.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=23008687\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=d9b31da3d47b4d6395cbbd2c8e94d54e\n\nType=simple\nMainPID=767\nKillMode=process\nId=cron.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=23236722\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=4c37663f716f41feaa656a5b25f258e4\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=kmod-static-nodes.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=9410142\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=eca813cc1c904250808b6db0cd0b457a\n\nType=oneshot\nMainPID=0\nKillMode=control-group\nId=systemd-remount-fs.service\nTriggers=\nActiveState=active\nActiveEnterTimestampMonotonic=10389054\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=c9befd960c074645a2fd857a2a883b06\n\nBacklog=2147483647\nAccept=no\nListen=/run/dbus/system_bus_socket (Stream)\nKillMode=control-group\nId=dbus.socket\nTriggers=dbus.service\nActiveState=active\nActiveEnterTimestampMonotonic=23066367\nCanReload=no\nRefuseManualStart=no\nRefuseManualStop=no\nInvocationID=a14e752b015e4b58b0d49a09be3bc1e8\n\n---\n/proc/709/cgroup:0::/system.slice/systemd-journald.service\n/proc/738/cgroup:0::/system.slice/systemd-resolved.service\n/proc/767/cgroup:0::/system.slice/cron.service\n/proc/770/cgroup:0::/system.slice/dbus.service\n/proc/771/cgroup:0::/system.slice/systemd-logind.service\n/proc/808/cgroup:0::/system.slice/ssh.service\n/proc/898/cgroup:0::/system.slice/director.service\n/proc/905/cgroup:0::/system.slice/dns.service\n/proc/908/cgroup:0::/system.slice/keepalived.service\n/proc/909/cgroup:0::/system.slice/keepalived.service\n/proc/912/cgroup:0::/system.slice/shop.service\n"
    uptime: 112.21
  netns:
  - text: "total 2 own 4026531840 \nunread \n4026531840 1 54\n4026532128 898 1\n\n/proc/1/stat:1 (systemd) S 0 1 1 0 -1 4194560 4879 80112 191 699 1251 18 3629 200 20 0 1 0 8 20549632 2976 18446744073709551615 365788069888 365788106989 548676423184 0 0 0 671173123 4096 1260 1 0 0 17 0 0 0 0 0 0 365788131472 365788135440 365788143616 548676423577 548676423598 548676423598 548676423651 0\n/proc/1/cgroup:0::/init.scope\n/proc/1/mountinfo:148 143 0:4 net:[4026532128] /run/netns/director rw shared:85 - nsfs nsfs rw\n/proc/1/mountinfo:149 24 0:4 net:[4026532128] /run/netns/director rw shared:85 - nsfs nsfs rw\n/proc/898/stat:898 (sleep) S 1 898 898 0 -1 4194560 447 0 2 0 18 1 0 0 20 0 1 0 4671 2957312 434 18446744073709551615 365788053504 365788071433 548673691024 0 0 0 0 4096 0 1 0 0 17 0 0 0 0 0 0 365788085520 365788086784 365788094464 548673691433 548673691457 548673691457 548673691625 0\n/proc/898/cgroup:0::/system.slice/director.service\n/proc/1/stat:1 (systemd) S 0 1 1 0 -1 4194560 4879 80112 191 699 1251 18 3629 200 20 0 1 0 8 20549632 2976 18446744073709551615 365788069888 365788106989 548676423184 0 0 0 671173123 4096 1260 1 0 0 17 0 0 0 0 0 0 365788131472 365788135440 365788143616 548676423577 548676423598 548676423598 548676423651 0\n/proc/self/mountinfo:148 143 0:4 net:[4026532128] /run/netns/director rw shared:85 - nsfs nsfs rw\n/proc/self/mountinfo:149 24 0:4 net:[4026532128] /run/netns/director rw shared:85 - nsfs nsfs rw\n/proc/self/status:CapEff:\t000001ffffffffff\n\n\n"
    uptime: 120.74
  socket_fds:
  - text: "unwalked 0\nspare 0\nended 4026531840 248 0\nended 4026532128 0 0\ndetached 3\ntuns 0\nlost 0\ntotal 255\nowner 1110 912\nowner 544 738\nowner 736 808\nowner 540 738\nowner 1115 912\nowner 745 808\nowner 546 738\nowner 532 738\nowner 1009 905\nholds 809 established=1 unix=2\nholds 771 unix=4 netlink=3\nholds 898 unix=2\nholds 709 unix=13 netlink=1\nholds 767 unix=3\nholds 808 unix=2 listen=2\nholds 912 close_wait_port=8081 close_wait_on_port=120 detached=2 udp=2 close_wait=120 established=4 unix=20 listen=2 syn_sent=8\nholds 770 detached=1 unix=8\nholds 908 unix=3\nholds 1 unix=22 netlink=3\nholds 738 udp=4 unix=6 listen=4 netlink=1\nholds 909 unix=3 netlink=2 packet=1 raw=2\nholds 905 udp=1 unix=1 listen=1 netlink=1\n\n/proc/809/stat:809 (sshd) S 808 809 809 0 -1 4194560 2628 28674 31 867 209 7 1400 48 20 0 1 0 3331 18391040 2821 18446744073709551615 365788098560 365788943245 548676570400 0 0 0 0 4096 81926 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548676570851 548676570872 548676570872 548676571113 0\n/proc/809/limits:Max open files            1024                 1048576              files     \n/proc/809/cgroup:0::/user.slice/user-0.slice/session-1.scope\n/proc/771/stat:771 (systemd-logind) S 1 771 771 0 -1 4194560 1847 0 4 0 184 2 0 0 20 0 1 0 2374 16982016 2036 18446744073709551615 365788094464 365788234529 548679527536 0 0 0 81923 4096 0 1 0 0 17 0 0 0 0 0 0 365788309552 365788328016 365788336128 548679527980 548679528008 548679528008 548679528412 0\n/proc/771/limits:Max open files            524288               524288               files     \n/proc/771/cgroup:0::/system.slice/systemd-logind.service\n/proc/898/stat:898 (sleep) S 1 898 898 0 -1 4194560 447 0 2 0 18 1 0 0 20 0 1 0 4671 2957312 434 18446744073709551615 365788053504 365788071433 548673691024 0 0 0 0 4096 0 1 0 0 17 0 0 0 0 0 0 365788085520 365788086784 365788094464 548673691433 548673691457 548673691457 548673691625 0\n/proc/898/limits:Max open files            1024                 524288               files     \n/proc/898/cgroup:0::/system.slice/director.service\n/proc/709/stat:709 (systemd-journal) S 1 709 709 0 -1 4194560 1748 0 11 0 167 5 0 0 20 0 1 0 854 18264064 2118 18446744073709551615 365788073984 365788167113 548674194512 0 0 0 18946 4096 64 1 0 0 17 0 0 0 0 0 0 365788207664 365788213388 365788221440 548674194974 548674195004 548674195004 548674195418 0\n/proc/709/limits:Max open files            524288               524288               files     \n/proc/709/cgroup:0::/system.slice/systemd-journald.service\n/proc/767/stat:767 (cron) S 1 767 767 0 -1 4194560 567 0 18 0 36 1 0 0 20 0 1 0 2316 4100096 654 18446744073709551615 365788057600 365788081989 548675607936 0 0 0 0 0 65537 1 0 0 17 0 0 0 0 0 0 365788092720 365788094752 365788102656 548675608354 548675608372 548675608372 548675608553 0\n/proc/767/limits:Max open files            1024                 524288               files     \n/proc/767/cgroup:0::/system.slice/cron.service\n/proc/808/stat:808 (sshd) S 1 808 808 0 -1 4194560 1493 0 44 0 71 2 0 0 20 0 1 0 3239 15806464 2290 18446744073709551615 365788098560 365788943245 548682034480 0 0 0 0 4096 81925 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548682034918 548682034936 548682034936 548682035177 0\n/proc/808/limits:Max open files            1024                 524288               files     \n/proc/808/cgroup:0::/system.slice/ssh.service\n/proc/912/stat:912 (python3) S 1 912 912 0 -1 4194560 2585 0 68 0 263 4 0 0 20 0 1 0 5471 16171008 2826 18446744073709551615 4321280 7138889 548680949120 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 9702856 11005272 11292672 548680949528 548680949566 548680949566 548680949735 0\n/proc/912/limits:Max open files            900                  900                  files     \n/proc/912/cgroup:0::/system.slice/shop.service\n/proc/770/stat:770 (dbus-daemon) S 1 770 770 0 -1 4194560 847 0 24 0 91 2 0 0 20 0 1 0 2340 8101888 1074 18446744073709551615 365788082176 365788223425 548676852848 0 0 0 0 4096 16385 1 0 0 17 0 0 0 0 0 0 365788285616 365788291508 365788299264\
      \ 548676853340 548676853445 548676853445 548676853731 0\n/proc/770/limits:Max open files            524288               524288               files     \n/proc/770/cgroup:0::/system.slice/dbus.service\n/proc/908/stat:908 (keepalived) S 1 908 908 0 -1 4194560 1731 0 69 0 125 1 0 0 20 0 1 0 5146 29704192 2498 18446744073709551615 365788135424 365788654237 548676865344 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788870320 365788920064 365788934144 548676865770 548676865803 548676865803 548676866019 0\n/proc/908/limits:Max open files            1024                 524288               files     \n/proc/908/cgroup:0::/system.slice/keepalived.service\n/proc/1/stat:1 (systemd) S 0 1 1 0 -1 4194560 4879 80112 191 699 1251 18 3629 200 20 0 1 0 8 20549632 2976 18446744073709551615 365788069888 365788106989 548676423184 0 0 0 671173123 4096 1260 1 0 0 17 0 0 0 0 0 0 365788131472 365788135440 365788143616 548676423577 548676423598 548676423598 548676423651 0\n/proc/1/limits:Max open files            1048576              1048576              files     \n/proc/1/cgroup:0::/init.scope\n/proc/738/stat:738 (systemd-resolve) S 1 738 738 0 -1 4194560 2560 0 50 0 252 2 0 0 20 0 1 0 1749 21258240 3154 18446744073709551615 365788094464 365788429973 548679437488 0 0 0 18946 4096 0 1 0 0 17 0 0 0 0 0 0 365788554576 365788569664 365788577792 548679437941 548679437971 548679437971 548679438298 0\n/proc/738/limits:Max open files            1024                 524288               files     \n/proc/738/cgroup:0::/system.slice/systemd-resolved.service\n/proc/909/stat:909 (keepalived) S 908 908 908 0 -1 4194624 237 0 2 0 21 1 0 0 20 0 1 0 5281 29704192 864 18446744073709551615 365788135424 365788654237 548676865344 0 0 0 84483 2147135540 0 1 0 0 17 0 0 0 0 0 0 365788870320 365788920064 365788934144 548676865770 548676865803 548676865803 548676866019 0\n/proc/909/limits:Max open files            1024                 524288               files     \n/proc/909/cgroup:0::/system.slice/keepalived.service\n/proc/905/stat:905 (dnsmasq) S 1 905 905 0 -1 4194560 855 0 34 0 80 4 0 0 20 0 1 0 4920 11886592 1203 18446744073709551615 365788082176 365788426649 548677487888 0 0 0 0 4096 92675 1 0 0 17 0 0 0 0 0 0 365788508688 365788527600 365788536832 548677488346 548677488446 548677488446 548677488614 0\n/proc/905/limits:Max open files            1024                 524288               files     \n/proc/905/cgroup:0::/system.slice/dns.service\n\ndr-x------ 2   0   0 0 Jan  2 15:57 /proc/1/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 15:58 /proc/1/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 15:57 /proc/709/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 15:58 /proc/709/ns/net -> net:[4026531840]\ndr-x------ 2 997 997 0 Jan  2 15:57 /proc/738/fd\nlrwxrwxrwx 1 997 997 0 Jan  2 15:58 /proc/738/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 15:57 /proc/767/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 15:58 /proc/767/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 15:57 /proc/770/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 15:58 /proc/770/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 15:57 /proc/771/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 15:58 /proc/771/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 15:57 /proc/808/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 15:58 /proc/808/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 15:58 /proc/809/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 15:58 /proc/809/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 15:57 /proc/898/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 15:57 /proc/898/ns/net -> net:[4026532128]\ndr-x------ 2   0   0 0 Jan  2 15:58 /proc/905/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 15:58 /proc/905/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 15:58 /proc/908/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 15:58 /proc/908/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 15:58 /proc/909/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 15:58 /proc/909/ns/net -> net:[4026531840]\ndr-x------ 2   0   0 0 Jan  2 15:58 /proc/912/fd\nlrwxrwxrwx 1   0   0 0 Jan  2 15:58 /proc/912/ns/net -> net:[4026531840]\n"
    uptime: 121.79
  acceptors:
  - text: "holds 912 1110 159\n/proc/912/limits:Max open files            900                  900                  files     \n/proc/912/comm:python3\nsample 1\n/proc/912/task/912/stat:912 (python3) S 1 912 912 0 -1 4194560 2585 0 68 0 266 4 0 0 20 0 1 0 5471 16171008 2826 18446744073709551615 4321280 7138889 548680949120 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 9702856 11005272 11292672 548680949528 548680949566 548680949566 548680949735 0\n/proc/912/task/912/wchan:um_set_signals\nsample 2\n/proc/912/task/912/stat:912 (python3) S 1 912 912 0 -1 4194560 2585 0 68 0 266 4 0 0 20 0 1 0 5471 16171008 2826 18446744073709551615 4321280 7138889 548680949120 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 9702856 11005272 11292672 548680949528 548680949566 548680949566 548680949735 0\n/proc/912/task/912/wchan:um_set_signals\nsample 3\n/proc/912/task/912/stat:912 (python3) S 1 912 912 0 -1 4194560 2585 0 68 0 266 4 0 0 20 0 1 0 5471 16171008 2826 18446744073709551615 4321280 7138889 548680949120 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 9702856 11005272 11292672 548680949528 548680949566 548680949566 548680949735 0\n/proc/912/task/912/wchan:um_set_signals\n"
    uptime: 126.24
  addresses:
  - text: |
      4026531840 1
      4026532128 898

      /proc/1/net/if_inet6:

      via vec0 01005B0A 62:78:9b:68:f0:c8
      10.91.0.1        0x1         0x2         02:00:00:91:00:01     *        vec0

      2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\       valid_lft forever preferred_lft forever
    uptime: 135.45
  clock:
  - text: |
      now 1798905569
      clocksource timer
      daemon none
    uptime: 137.3
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 138.94
  keepalived_log:
  - text: |
      now 1798905571 +0000
      -- 0 journal
      from 1798905482.936848 -
      1798905482.936848 - keepalived[908]: Starting Keepalived
      from 1798905482.947007 -
      1798905483.189394 - keepalived[908]: Starting VRRP child
      1798905483.344572 - keepalived[908]: Startup complete
      1798905483.425977 - keepalived[909]: (VI_1) Entering BACKUP STATE (init)
      1798905486.964014 - keepalived[909]: (VI_1) Entering MASTER STATE
      -- others
    uptime: 139.71
  kernel_log:
  - text: "dmesg \n1 - - bond0: (slave member0): link status definitely up\n1 - - device slow0 entered promiscuous mode\n"
    uptime: 149.3
  net_config:
  - text: "= in 4026531840\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: vec0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc pfifo_fast state UNKNOWN mode DEFAULT group default qlen 1000\\    link/ether 62:78:9b:68:f0:c8 brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 1500 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 65536 tso_max_segs 65535 gro_max_size 65536 parentbus platform parentdev uml-vector.0 \n3: bond0: <BROADCAST,MULTICAST,MASTER,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 0e:8a:e8:40:ae:c7 brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    bond mode active-backup active_slave member0 miimon 100 updelay 0 downdelay 0 peer_notify_delay 0 use_carrier 1 arp_interval 0 arp_missed_max 2 arp_validate none arp_all_targets any primary_reselect always fail_over_mac none xmit_hash_policy layer2 resend_igmp 1 num_grat_arp 1 all_slaves_active 0 min_links 0 lp_interval 1 packets_per_slave 1 lacp_active on lacp_rate slow ad_select stable tlb_dynamic_lb 1 addrgenmode eui64 numtxqueues 16 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n4: member0-peer@member0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether f6:a0:8a:d3:e2:d8 brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n5: member0@member0-peer: <BROADCAST,MULTICAST,SLAVE,UP,LOWER_UP> mtu 1500 qdisc noqueue master bond0 state UP mode DEFAULT group default qlen 1000\\    link/ether 0e:8a:e8:40:ae:c7 brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth \\    bond_slave state ACTIVE mii_status UP link_failure_count 0 perm_hwaddr 0e:8a:e8:40:ae:c7 queue_id 0 prio 0 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n6: member1-peer@member1: <BROADCAST,MULTICAST> mtu 1500 qdisc noop state DOWN mode DEFAULT group default qlen 1000\\    link/ether 6e:9f:32:1d:ad:56 brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n7: member1@member1-peer: <NO-CARRIER,BROADCAST,MULTICAST,SLAVE,UP,M-DOWN> mtu 1500 qdisc noqueue master bond0 state LOWERLAYERDOWN mode DEFAULT group default qlen 1000\\    link/ether 0e:8a:e8:40:ae:c7 brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth \\    bond_slave state BACKUP mii_status DOWN link_failure_count 0 perm_hwaddr ba:81:3c:b1:f9:1d queue_id 0 prio 0 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n8: slow0: <BROADCAST,NOARP,PROMISC,UP,LOWER_UP> mtu 1400 qdisc tbf state UNKNOWN mode DEFAULT group default qlen 1000\\    link/ether ce:85:05:d0:db:28 brd ff:ff:ff:ff:ff:ff promiscuity 1  allmulti 0 minmtu 0 maxmtu 0 \\    dummy addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 65536 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary bond0\\       valid_lft forever preferred_lft forever\n8: slow0    inet 10.2.0.1/24\
      \ scope global slow0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n100:\tfrom 10.5.0.0/16 lookup 100 proto unspec\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nblackhole 10.8.0.0/16 table 100 proto boot scope global \nunicast default via 10.91.0.1 dev vec0 table main proto boot scope global onlink \nunicast 10.1.0.0/24 dev bond0 table main proto kernel scope link src 10.1.0.1 \nunicast 10.2.0.0/24 dev slow0 table main proto kernel scope link src 10.2.0.1 \nunicast 10.9.0.0/16 via 10.1.0.2 dev bond0 table main proto boot scope global metric 50 \nunicast 10.91.0.0/24 dev vec0 table main proto kernel scope link src 10.91.0.10 \nlocal 10.1.0.1 dev bond0 table local proto kernel scope host src 10.1.0.1 \nlocal 10.1.0.100 dev bond0 table local proto kernel scope host src 10.1.0.1 \nbroadcast 10.1.0.255 dev bond0 table local proto kernel scope link src 10.1.0.1 \nlocal 10.2.0.1 dev slow0 table local proto kernel scope host src 10.2.0.1 \nbroadcast 10.2.0.255 dev slow0 table local proto kernel scope link src 10.2.0.1 \nlocal 10.91.0.10 dev vec0 table local proto kernel scope host src 10.91.0.10 \nbroadcast 10.91.0.255 dev vec0 table local proto kernel scope link src 10.91.0.10 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host noprefixroute \\       valid_lft forever preferred_lft forever\n2: vec0    inet6 fe80::6078:9bff:fe68:f0c8/64 scope link \\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fd01::1/64 scope global nodad \\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fe80::c8a:e8ff:fe40:aec7/64 scope link \\       valid_lft forever preferred_lft forever\n4: member0-peer    inet6 fe80::f4a0:8aff:fed3:e2d8/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fd01::/64 dev bond0 table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev vec0 table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev member0-peer table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev bond0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fd01::1 dev bond0 table local proto kernel scope global metric 0 pref medium\nlocal fe80::c8a:e8ff:fe40:aec7 dev bond0 table local proto kernel scope global metric 0 pref medium\nlocal fe80::6078:9bff:fe68:f0c8 dev vec0 table local proto kernel scope global metric 0 pref medium\nlocal fe80::f4a0:8aff:fed3:e2d8 dev member0-peer table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev vec0 table local proto kernel scope global metric 256 pref medium\nmulticast ff00::/8 dev member0-peer table local proto kernel scope global metric 256 pref medium\nmulticast ff00::/8 dev bond0 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:777\ncore/rmem_default:212992\ncore/rmem_max:212992\ncore/wmem_default:212992\ncore/wmem_max:212992\ncore/netdev_budget:300\ncore/netdev_budget_usecs:20000\ncore/netdev_max_backlog:1000\ncore/default_qdisc:pfifo_fast\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:1\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno cubic\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\n\
      ipv4/tcp_available_congestion_control:reno cubic\nipv4/tcp_available_ulp:\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_slack_ns:100000\nipv4/tcp_congestion_control:cubic\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ehash_entries:16384\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:1048576\nipv4/tcp_low_latency:0\nipv4/tcp_max_orphans:8192\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:128\nipv4/tcp_max_tw_buckets:8192\nipv4/tcp_mem:3000\t4000\t6000\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t3882656\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t3882656\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_early_demux:1\nipv4/udp_l3mdev_accept:0\nipv4/udp_mem:11373\t15166\t22746\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv4/vs/am_droprate:10\nipv4/vs/amemthresh:1024\nipv4/vs/backup_only:0\nipv4/vs/cache_bypass:0\nipv4/vs/conn_reuse_mode:1\nipv4/vs/conntrack:0\nipv4/vs/debug_level:0\nipv4/vs/drop_entry:0\nipv4/vs/drop_packet:0\nipv4/vs/expire_nodest_conn:0\nipv4/vs/expire_quiescent_template:0\nipv4/vs/ignore_tunneled:0\nipv4/vs/nat_icmp_send:0\nipv4/vs/pmtu_disc:1\nipv4/vs/run_estimation:1\nipv4/vs/schedule_icmp:0\nipv4/vs/secure_tcp:0\nipv4/vs/sloppy_sctp:0\nipv4/vs/sloppy_tcp:0\nipv4/vs/snat_reroute:1\nipv4/vs/sync_persist_mode:0\nipv4/vs/sync_ports:1\nipv4/vs/sync_qlen_max:3791\nipv4/vs/sync_refresh_period:0\nipv4/vs/sync_retries:0\nipv4/vs/sync_sock_size:0\nipv4/vs/sync_threshold:3\t50\nipv4/vs/sync_version:1\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:4096\nnetfilter/nf_conntrack_max:5000\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/neigh/default/gc_thresh1:128\nipv4/neigh/default/gc_thresh2:512\nipv4/neigh/default/gc_thresh3:2000\nipv6/neigh/default/gc_thresh1:128\nipv6/neigh/default/gc_thresh2:512\nipv6/neigh/default/gc_thresh3:1024\nipv4/conf/all/forwarding:1\nipv4/conf/bond0/forwarding:1\nipv4/conf/default/forwarding:1\nipv4/conf/lo/forwarding:1\nipv4/conf/member0-peer/forwarding:1\nipv4/conf/member0/forwarding:1\nipv4/conf/member1-peer/forwarding:1\nipv4/conf/member1/forwarding:1\nipv4/conf/slow0/forwarding:1\nipv4/conf/vec0/forwarding:1\n\
      ipv6/conf/all/forwarding:0\nipv6/conf/bond0/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/lo/forwarding:0\nipv6/conf/member0-peer/forwarding:0\nipv6/conf/member0/forwarding:0\nipv6/conf/member1-peer/forwarding:0\nipv6/conf/member1/forwarding:0\nipv6/conf/slow0/forwarding:0\nipv6/conf/vec0/forwarding:0\nipv4/conf/all/rp_filter:1\nipv4/conf/bond0/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/member0-peer/rp_filter:0\nipv4/conf/member0/rp_filter:0\nipv4/conf/member1-peer/rp_filter:0\nipv4/conf/member1/rp_filter:0\nipv4/conf/slow0/rp_filter:2\nipv4/conf/vec0/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/bond0/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/member0-peer/accept_local:0\nipv4/conf/member0/accept_local:0\nipv4/conf/member1-peer/accept_local:0\nipv4/conf/member1/accept_local:0\nipv4/conf/slow0/accept_local:0\nipv4/conf/vec0/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/bond0/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/member0-peer/route_localnet:0\nipv4/conf/member0/route_localnet:0\nipv4/conf/member1-peer/route_localnet:0\nipv4/conf/member1/route_localnet:0\nipv4/conf/slow0/route_localnet:0\nipv4/conf/vec0/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/bond0/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/member0-peer/arp_filter:0\nipv4/conf/member0/arp_filter:0\nipv4/conf/member1-peer/arp_filter:0\nipv4/conf/member1/arp_filter:0\nipv4/conf/slow0/arp_filter:0\nipv4/conf/vec0/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/bond0/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/member0-peer/arp_ignore:0\nipv4/conf/member0/arp_ignore:0\nipv4/conf/member1-peer/arp_ignore:0\nipv4/conf/member1/arp_ignore:0\nipv4/conf/slow0/arp_ignore:0\nipv4/conf/vec0/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/bond0/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/member0-peer/arp_announce:0\nipv4/conf/member0/arp_announce:0\nipv4/conf/member1-peer/arp_announce:0\nipv4/conf/member1/arp_announce:0\nipv4/conf/slow0/arp_announce:0\nipv4/conf/vec0/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/bond0/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/member0-peer/proxy_arp:0\nipv4/conf/member0/proxy_arp:0\nipv4/conf/member1-peer/proxy_arp:0\nipv4/conf/member1/proxy_arp:0\nipv4/conf/slow0/proxy_arp:0\nipv4/conf/vec0/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/bond0/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/member0-peer/disable_ipv6:0\nipv6/conf/member0/disable_ipv6:0\nipv6/conf/member1-peer/disable_ipv6:0\nipv6/conf/member1/disable_ipv6:0\nipv6/conf/slow0/disable_ipv6:1\nipv6/conf/vec0/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/bond0/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/member0-peer/accept_ra:1\nipv6/conf/member0/accept_ra:1\nipv6/conf/member1-peer/accept_ra:1\nipv6/conf/member1/accept_ra:1\nipv6/conf/slow0/accept_ra:1\nipv6/conf/vec0/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\nnameserver 127.0.0.1\nsearch shop.example\noptions ndots:2\n= firewall\ntool iptables-legacy\n# Generated by iptables-save v1.8.9 on Sat Jan  2 15:59:45 2027\n*filter\n:INPUT ACCEPT [1257:847496]\n:FORWARD ACCEPT [0:0]\n:OUTPUT ACCEPT [1461:412784]\n-A INPUT -p udp -m udp --dport 7000 -j DROP\nCOMMIT\n# Completed on Sat Jan  2 15:59:45 2027\ntool ip6tables-legacy\ntool nft\ntool none\n= in 4026532128\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever\
      \ preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \ncomplete\n= ipv6 unused\n::1/128\n"
    uptime: 150.76
  resolver:
  - text: |
      conf
      nameserver 127.0.0.1
      search shop.example
      options ndots:2
      ---
      asked 127.0.0.1 answered 10 1 80
      behind 10.91.0.2 silent
    uptime: 156.1
  route_rules:
  - text: "0:\tfrom all lookup local\n100:\tfrom 10.5.0.0/16 lookup 100\n32766:\tfrom all lookup main\n32767:\tfrom all lookup default\n\nlocal 10\nmain 5\n100 1\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary bond0\\       valid_lft forever preferred_lft forever\n8: slow0    inet 10.2.0.1/24 scope global slow0\\       valid_lft forever preferred_lft forever\nipv6\n0:\tfrom all lookup local\n32766:\tfrom all lookup main\n"
    uptime: 165.02
  veths:
  - text: |+
      4026531840 1
      4026532128 898

      4: member0-peer@member0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\    link/ether f6:a0:8a:d3:e2:d8 brd ff:ff:ff:ff:ff:ff
      5: member0@member0-peer: <BROADCAST,MULTICAST,SLAVE,UP,LOWER_UP> mtu 1500 qdisc noqueue master bond0 state UP mode DEFAULT group default qlen 1000\    link/ether 0e:8a:e8:40:ae:c7 brd ff:ff:ff:ff:ff:ff
      6: member1-peer@member1: <BROADCAST,MULTICAST> mtu 1500 qdisc noop state DOWN mode DEFAULT group default qlen 1000\    link/ether 6e:9f:32:1d:ad:56 brd ff:ff:ff:ff:ff:ff
      7: member1@member1-peer: <NO-CARRIER,BROADCAST,MULTICAST,SLAVE,UP,M-DOWN> mtu 1500 qdisc noqueue master bond0 state LOWERLAYERDOWN mode DEFAULT group default qlen 1000\    link/ether 0e:8a:e8:40:ae:c7 brd ff:ff:ff:ff:ff:ff

    uptime: 167.31
  unix_queues:
  - text: |
      queue 4026531840 1356 16 1 17 17 /run/shop.sock
      unmanaged 1356
    uptime: 168.46
  - text: |
      queue 4026531840 1356 16 1 17 17 /run/shop.sock
      unmanaged 1356
    uptime: 172.74
  - text: "queue 4026531840 1356 16 1 17 17 /run/shop.sock\nunmanaged 1356\nowner 1356 912 python3 \nserver 912\n"
    uptime: 264.86
  certificates:
  - text: |
      now 1798905615
    uptime: 183.83
  container_network:
  - text: |
      none
    uptime: 185.57
  sysctl_net:
  - text: "in 4026531840\n/proc/sys/net/core/somaxconn:777\n/proc/sys/net/core/netdev_budget:300\n/proc/sys/net/core/netdev_budget_usecs:20000\n/proc/sys/net/core/netdev_max_backlog:1000\n/proc/sys/net/core/rmem_max:212992\n/proc/sys/net/core/wmem_max:212992\n/proc/sys/net/ipv4/ip_forward:1\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/ipfrag_high_thresh:4194304\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_orphans:8192\n/proc/sys/net/ipv4/tcp_max_syn_backlog:128\n/proc/sys/net/ipv4/tcp_max_tw_buckets:8192\n/proc/sys/net/ipv4/tcp_mem:3000\t4000\t6000\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t3882656\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t3882656\n/proc/sys/net/ipv4/udp_mem:11373\t15166\t22746\n/proc/sys/net/ipv4/vs/expire_nodest_conn:0\n/proc/sys/net/ipv4/conf/all/rp_filter:1\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv4/neigh/default/gc_thresh1:128\n/proc/sys/net/ipv4/neigh/default/gc_thresh2:512\n/proc/sys/net/ipv4/neigh/default/gc_thresh3:2000\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/ipv6/ip6frag_high_thresh:4194304\n/proc/sys/net/ipv6/neigh/default/gc_thresh1:128\n/proc/sys/net/ipv6/neigh/default/gc_thresh2:512\n/proc/sys/net/ipv6/neigh/default/gc_thresh3:1024\n/proc/sys/net/netfilter/nf_conntrack_buckets:4096\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:5000\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 189.09
  packet_filter:
  - text: "lost 386 0\never 427\ntool iptables-legacy\nseconds 6.86\ndeny\t9\tiptables-legacy\tfilter\tINPUT\t\t-A INPUT -p udp -m udp --dport 7000 -j DROP\ntotal\t288\tiptables-legacy\tfilter\tINPUT\t\t-A INPUT -p udp -m udp --dport 7000 -j DROP\ncaller tool iptables-legacy\ncaller *filter\ncaller :INPUT ACCEPT [1708:998622]\ncaller COMMIT\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n1: lo    inet6 ::1/128 scope host noprefixroute \\       valid_lft forever preferred_lft forever\n2: vec0    inet 10.91.0.10/24 brd 10.91.0.255 scope global vec0\\       valid_lft forever preferred_lft forever\n2: vec0    inet6 fe80::6078:9bff:fe68:f0c8/64 scope link \\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.1/24 scope global bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet 10.1.0.100/24 scope global secondary bond0\\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fd01::1/64 scope global nodad \\       valid_lft forever preferred_lft forever\n3: bond0    inet6 fe80::c8a:e8ff:fe40:aec7/64 scope link \\       valid_lft forever preferred_lft forever\n4: member0-peer    inet6 fe80::f4a0:8aff:fed3:e2d8/64 scope link \\       valid_lft forever preferred_lft forever\n8: slow0    inet 10.2.0.1/24 scope global slow0\\       valid_lft forever preferred_lft forever\nrules  ip\ntool iptables-legacy\n*filter\n:INPUT ACCEPT [1708:998622]\n:FORWARD ACCEPT [0:0]\n:OUTPUT ACCEPT [2059:588244]\n[288:9792] -A INPUT -p udp -m udp --dport 7000 -j DROP\nCOMMIT\n"
    stderr: |-
      cat: '/proc/net/xt_recent/*': No such file or directory
      cat: '/proc/net/xt_recent/*': No such file or directory
    uptime: 197.75
  forwarding:
  - text: |+
      4026531840 1
      4026532128 898

    uptime: 241.83
  next_hops:
  - text: |+
      4026531840 1
      4026532128 898

    uptime: 242.73
  nics:
  - text: ''
    uptime: 243.69
  tracked_flows:
  - text: |
      size 0
    uptime: 247.25
  left_open:
  - text: |
      watched
      stalled 4026531840 udp 1374 912 7.1 0 1 0 4608 0 flags=,growing,certain,overflowed 0100007F:1414
      service 1374 0 209 0 0 0
      stalled 4026531840 unix-listener 1356 912 7.1 0 1 0 17 0 flags=,certain,overflowed /run/shop.sock
      service 1356 0 209 0 0 0
      stalled 4026531840 tcp-listener 1110 912 7.1 203 1 0 4 0 flags=,certain,overflowed,timed 127.0.0.1:8080
      service 1110 0 209 0 0 0
      /proc/912/stat:912 (python3) S 1 912 912 0 -1 4194560 2585 0 68 0 346 4 0 0 20 0 1 0 5471 16171008 2826 18446744073709551615 4321280 7138889 548680949120 0 0 0 0 16781312 2 1 0 0 17 0 0 0 0 0 0 9702856 11005272 11292672 548680949528 548680949566 548680949566 548680949735 0
      /proc/912/cgroup:0::/system.slice/shop.service
      seconds 138.24
      close_wait 912 100 100 67110
    uptime: 250.76
