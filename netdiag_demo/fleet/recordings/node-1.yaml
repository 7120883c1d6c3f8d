host: node-1
taken: '2026-12-26T01:17:17Z'
root: true
root_reason: ''
host_key: ''
probes:
  container_engine:
  - text: ''
    uptime: 17246.5
  container_network:
  - text: |
      none
    uptime: 17249.51
  bonding:
  - text: |
      none
    uptime: 17246.5
  - text: |
      none
    uptime: 17249.5
  ipvs:
  - text: |
      absent
    uptime: 17246.5
  - text: |
      absent
    uptime: 17249.5
  kernel_tables:
  - text: "4026532179 1\n\nmachine \nMemAvailable:   22906444 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 17246.5
  - text: "4026532179 1\n\nmachine \nMemAvailable:   22883388 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 17249.5
  failing_flows:
  - text: ''
    uptime: 17246.5
  - text: |
      read 1
    uptime: 17249.5
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  340205      72    0    0    0     0          0         0     5774      42    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth0/operstate:up
      /sys/class/net/eth0/address:02:6e:64:00:00:0b
      /sys/class/net/lo/flags:0x9
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/lo/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/eth0/mtu:1500
    uptime: 17246.5
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  341437      88    0    0    0     0          0         0    39346      50    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/carrier_changes:0
    uptime: 17249.5
  keepalived:
  - text: |
      absent
    uptime: 17246.5
  - text: |
      absent
    uptime: 17249.5
  tcp_ext:
  - text: |
      4026532179 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 13 4 12 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 9 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 21 0 0 0 0 0 0 0 0 0 0 0 0 0 0 20 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 337561 4802 0 0 0 0 0 265 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 2 64 45 0 0 0 0 0 45 36 0 0 0 0 0 0 0 0 0 36
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 45 36 0 0 0 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6RcvbufErrors Udp6SndbufErrors
      /proc/1/net/snmp6:Six: 20 0 0 0 5 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 17246.5
  - text: |
      4026532179 1

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 13 8 15 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 9 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 45 0 0 0 0 0 0 0 0 0 0 0 0 0 0 45 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 337925 38186 0 0 0 0 0 272 0 0 0 0
      /proc/1/net/snmp:Ip: 2 64 52 0 0 0 0 0 52 43 0 0 0 0 0 0 0 0 0 43
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 52 60 0 0 0 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 29 0 0 0 6 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 17249.5
  sockstat:
  - text: "4026532179 1\n\n/proc/1/net/sockstat:sockets: used 8\n/proc/1/net/sockstat:TCP: inuse 2 orphan 57 tw 0 alloc 3095 mem 663\n/proc/1/net/sockstat:UDP: inuse 0 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 8\n/proc/meminfo:MemTotal:       24681188 kB\n/proc/meminfo:MemAvailable:   22906444 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\nkernel 7.3.0\npage 3608 902\n"
    uptime: 17246.5
  - text: |
      4026532179 1

      /proc/1/net/sockstat:sockets: used 8
      /proc/1/net/sockstat:TCP: inuse 2 orphan 49 tw 0 alloc 3181 mem 663
      /proc/1/net/sockstat:UDP: inuse 0 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 8
    uptime: 17249.5
  tcp_retransmits:
  - text: |+
      4026532179 1

    uptime: 17246.5
  - text: |+
      4026532179 1

    uptime: 17249.5
  udp_sockets:
  - text: |+
      4026532179 1

    uptime: 17246.5
  - text: |+
      4026532179 1

    uptime: 17249.5
  silent_peers:
  - text: |
      read 1
    uptime: 17246.5
  routes:
  - text: |
      4026532179 1

      /proc/1/net/route:eth0 00000000 020012C6 0003 0 00000000 0
      /proc/1/net/route:Iface
    uptime: 17246.5
  host_addresses:
  - text: |
      4026532179 1

      /proc/1/net/fib_trie:198.18.0.11

      lo 00:00:00:00:00:00
      eth0 02:f2:f5:c5:69:82
    uptime: 17246.5
  identity:
  - text: |
      hostname=node-1
      kernel=7.3.0
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 561232 251003 300148 573773 2330 0 10126 28843 0 0
      cpu1 607338 274597 283875 510317 6234 0 16481 27852 0 0
      btime 1798230591
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 17246.5
  keepalived_log:
  - text: |
      absent
    uptime: 17246.5
  kube_proxy:
  - text: |
      absent
    uptime: 17246.5
  ports:
  - text: |+
      4026532179 1

    uptime: 17246.5
  programs:
  - text: "programs 7\nuser 0 root\nuser 900 netdiag\nrun 1 39 1724644 1724644 20000 0\t\tsudo\nrun 1 48 1724649 1724649 20000 0\t\ttimeout\nrun 2 33 1724471 1724634 20000 0\t\tsshd\nrun 7 1 1724447 1724649 20000 0\t\tsh\nrun 1 38 1724643 1724643 20000 900\t\tsh\nrun 1 37 1724639 1724639 20000 900\t\tsshd\nrun 1 50 1724649 1724649 20000 0\t\thead\n"
    uptime: 17246.5
  route_rules:
  - text: |
      one network
    uptime: 17246.5
  rp_filter:
  - text: |
      in 4026532179
      lo/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      eth0/rp_filter:0
    uptime: 17246.5
  veths:
  - text: |+
      4026532179 1


    uptime: 17246.5
  vhost:
  - text: |
      absent
    uptime: 17246.5
  unix_queues:
  - text: ''
    uptime: 17246.5
  - text: ''
    uptime: 17246.66
  - text: ''
    uptime: 17249.5
  listen_queues:
  - text: |
      in 4026532179
      0      128    0.0.0.0:22 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22    [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 17246.52
  - text: ''
    uptime: 17246.65
  - text: ''
    uptime: 17249.5
  qdisc:
  - text: "in 4026532179\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 17246.52
  - text: "in 4026532179\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 17249.51
  units:
  - text: "way process 44 (sh) S 43 38 38 0 -1 4194624 146 59 0 0 0 0 0 0 39 19 1 0 1724648 4710400 684 18446744073709551615 94594883854336 94594883931065 140729149000704 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94594883960368 94594883965504 94595425480704 140729149005583 140729149005586 140729149005586 140729149005804 0 \nway process 43 (sh) S 40 38 38 0 -1 4194368 293 0 0 0 0 0 0 0 20 0 1 0 1724647 4202496 506 18446744073709551615 94594883854336 94594883931065 140729149000704 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94594883960368 94594883965504 94595425480704 140729149005583 140729149005586 140729149005586 140729149005804 0 \nway process 40 (sh) S 39 38 38 0 -1 4194304 454 113 0 0 0 0 0 0 20 0 1 0 1724645 2961408 492 18446744073709551615 94594883854336 94594883931065 140729149000704 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94594883960368 94594883965504 94595425480704 140729149005583 140729149005586 140729149005586 140729149005804 0 \nway process 39 (sudo) S 38 38 38 0 -1 4194560 257 0 0 0 0 0 0 0 20 0 1 0 1724644 7028736 1105 18446744073709551615 94471488638976 94471488823953 140726379884320 0 0 0 0 0 134969863 1 0 0 17 0 0 0 0 0 0 94471488887568 94471488897784 94471723225088 140726379892477 140726379892488 140726379892488 140726379892714 0 \nway process 38 (sh) S 37 38 38 0 -1 4194560 198 0 0 0 0 0 0 0 20 0 1 0 1724643 2654208 382 18446744073709551615 94733505859584 94733505936313 140736576869808 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94733505965616 94733505970752 94733654171648 140736576872207 140736576872224 140736576872224 140736576872432 0 \nway process 37 (sshd) S 35 35 35 0 -1 4194624 573 0 0 0 0 0 0 0 20 0 1 0 1724639 18120704 1689 18446744073709551615 94322742509568 94322743354253 140737005712416 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 94322743707504 94322743723664 94323219054592 140737005715277 140737005715301 140737005715301 140737005715433 0 \nway process 35 (sshd) S 33 35 35 0 -1 4194560 640 287 0 0 0 0 0 0 20 0 1 0 1724634 17072128 2509 18446744073709551615 94322742509568 94322743354253 140737005712416 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94322743707504 94322743723664 94323219054592 140737005715277 140737005715301 140737005715301 140737005715433 0 \nway process 33 (sshd) S 1 0 0 0 -1 4194560 562 548 0 0 0 0 0 0 20 0 1 0 1724471 15826944 2279 18446744073709551615 94624072114176 94624072958861 140731128293312 0 0 0 0 4098 81925 1 0 0 17 1 0 0 0 0 0 94624073312112 94624073328272 94625100238848 140731128295248 140731128295269 140731128295269 140731128295401 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 232 2645 0 0 0 0 2 0 20 0 1 0 1724447 2654208 387 18446744073709551615 94903857139712 94903857216441 140727505538720 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94903857245744 94903857250880 94904427036672 140727505542980 140727505543020 140727505543020 140727505543152 0 \nway connection 198.18.0.1 45896 198.18.0.11 22\nway netns 4026532179\nmanager sysv\n---\nway route 198.18.0.1 from 198.18.0.11 dev eth0 uid 0 \\    cache \n"
    uptime: 17246.52
  netns:
  - text: "total 1 own 4026532179 \nunread \n4026532179 1 17\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 232 2645 0 0 0 0 2 0 20 0 1 0 1724447 2654208 387 18446744073709551615 94903857139712 94903857216441 140727505538720 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94903857245744 94903857250880 94904427036672 140727505542980 140727505543020 140727505543020 140727505543152 0\n/proc/1/cgroup:9:name=systemd:/\n/proc/1/cgroup:8:pids:/\n/proc/1/cgroup:7:blkio:/\n/proc/1/cgroup:6:freezer:/\n/proc/1/cgroup:5:devices:/\n/proc/1/cgroup:4:memory:/\n/proc/1/cgroup:3:cpuset:/\n/proc/1/cgroup:2:cpuacct:/\n/proc/1/cgroup:1:cpu:/\n/proc/1/cgroup:0::/\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 232 2645 0 0 0 0 2 0 20 0 1 0 1724447 2654208 387 18446744073709551615 94903857139712 94903857216441 140727505538720 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94903857245744 94903857250880 94904427036672 140727505542980 140727505543020 140727505543020 140727505543152 0\n/proc/self/status:CapEff:\t000001fff4bcffff\n\n\n"
    uptime: 17246.53
  socket_fds:
  - text: "unwalked 15\ndetached 0\ntuns 0\nlost 0\ntotal 3\nholds 35 unread=3\n\n/proc/35/stat:35 (sshd) S 33 35 35 0 -1 4194560 640 287 0 0 0 0 0 0 20 0 1 0 1724634 17072128 2509 18446744073709551615 94322742509568 94322743354253 140737005712416 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94322743707504 94322743723664 94323219054592 140737005715277 140737005715301 140737005715301 140737005715433 0\n/proc/35/limits:Max open files            20000                20000                files     \n/proc/35/cgroup:9:name=systemd:/\n/proc/35/cgroup:8:pids:/\n/proc/35/cgroup:4:memory:/\n/proc/35/cgroup:3:cpuset:/\n/proc/35/cgroup:2:cpuacct:/\n/proc/35/cgroup:1:cpu:/\n/proc/35/cgroup:0::/\n\ndr-x------ 2 0 0 6 Dec 26 01:17 /proc/35/fd\nlrwxrwxrwx 1 0 0 0 Dec 26 01:17 /proc/35/ns/net -> net:[4026532179]\n"
    uptime: 17246.53
  acceptors:
  - text: |
      none
    uptime: 17246.54
  addresses:
  - text: |
      4026532179 1

      /proc/1/net/if_inet6:

      via eth0 020012C6 02:f2:f5:c5:69:82
      198.18.0.1       0x1         0x2         02:22:f5:e4:4a:d6     *        eth0

      2: eth0    inet 198.18.0.11/24 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 17246.54
  clock:
  - text: |
      now 1798247838
      clocksource tsc
      daemon none
    uptime: 17246.54
  container_runtime:
  - text: |
      client curl
    uptime: 17246.54
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 17246.58
  expected_paths:
  - text: |
      unasked
    uptime: 17246.58
  flow_attempts:
  - text: |
      unasked
    uptime: 17246.58
  flow_capture:
  - text: |
      unasked
    uptime: 17246.58
  flow_filter:
  - text: |
      unasked
    uptime: 17246.58
  flow_route:
  - text: |
      unasked
    uptime: 17246.58
  flow_seen:
  - text: |
      unasked
    uptime: 17246.58
  kernel_log:
  - text: |
      dmesg [11984.360244] up0: entered allmulticast mode
      226 11984.360282 17244.680545 port14: entered promiscuous mode
    uptime: 17246.58
  kernel_modules:
  - text: |
      vhost_net disabled
      br_netfilter disabled
      tcp_bbr disabled
      sch_fq disabled
      8021q disabled
      bonding disabled
    uptime: 17246.59
  net_config:
  - text: "= in 4026532179\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if5: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:f2:f5:c5:69:82 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.0.11/24 scope global eth0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.18.0.2 dev eth0 table main proto boot scope global \nunicast 198.18.0.0/24 dev eth0 table main proto kernel scope link src 198.18.0.11 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.0.11 dev eth0 table local proto kernel scope host src 198.18.0.11 \nbroadcast 198.18.0.255 dev eth0 table local proto kernel scope link src 198.18.0.11 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::f2:f5ff:fec5:6982/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::f2:f5ff:fec5:6982 dev eth0 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_enable_probe:0\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\n\
      ipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/lo/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_filter:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n"
    uptime: 17246.6
  net_config_full:
  - text: "= in 4026532179\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if5: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:f2:f5:c5:69:82 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.0.11/24 scope global eth0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.18.0.2 dev eth0 table main proto boot scope global \nunicast 198.18.0.0/24 dev eth0 table main proto kernel scope link src 198.18.0.11 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.0.11 dev eth0 table local proto kernel scope host src 198.18.0.11 \nbroadcast 198.18.0.255 dev eth0 table local proto kernel scope link src 198.18.0.11 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::f2:f5ff:fec5:6982/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::f2:f5ff:fec5:6982 dev eth0 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_enable_probe:0\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\n\
      ipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/lo/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_filter:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n= offload\nFeatures for eth0:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload:\
      \ on\ngeneric-receive-offload: off\nlarge-receive-offload: off [fixed]\nFeatures for lo:\nrx-checksumming: on [fixed]\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\n"
    uptime: 17246.61
  resolver:
  - text: |
      conf
      ---
    uptime: 17246.63
  sysctl_boot:
  - text: |
      drop-in /etc/sysctl.d/99-sysctl.conf
      target /etc/sysctl.conf
      lines 57
      drop-in /usr/lib/sysctl.d/50-pid-max.conf
      lines 13
      drop-in /usr/lib/sysctl.d/99-protect-links.conf
      lines 10
      drop-in /lib/sysctl.d/50-pid-max.conf
      lines 13
      drop-in /lib/sysctl.d/99-protect-links.conf
      lines 10
      conf /etc/sysctl.conf
      lines 57
      writable
      end
    uptime: 17246.63
  certificates:
  - text: |
      now 1798247840
    uptime: 17249.5
  forwarding:
  - text: |+
      4026532179 1

    uptime: 17249.5
  next_hops:
  - text: |+
      4026532179 1

    uptime: 17249.5
  nics:
  - text: ''
    uptime: 17249.5
  packet_filter:
  - text: |
      lost 0 0
    uptime: 17249.5
  sysctl_net:
  - text: "in 4026532179\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 17249.5
  tracked_flows:
  - text: |
      size 0
    uptime: 17249.5
  left_open:
  - text: |
      none
    uptime: 17249.51
