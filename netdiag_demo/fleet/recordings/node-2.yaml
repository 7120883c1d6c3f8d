host: node-2
taken: '2026-12-26T01:17:21Z'
root: true
root_reason: ''
host_key: ''
probes:
  container_engine:
  - text: ''
    uptime: 17249.7
  container_network:
  - text: |
      none
    uptime: 17252.71
  bonding:
  - text: |
      none
    uptime: 17249.7
  - text: |
      none
    uptime: 17252.67
  ipvs:
  - text: |
      absent
    uptime: 17249.7
  - text: |
      absent
    uptime: 17252.67
  kernel_tables:
  - text: "4026533040 1\n\nmachine \nMemAvailable:   22878744 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 17249.7
  - text: "4026533040 1\n\nmachine \nMemAvailable:   22792456 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 17252.67
  failing_flows:
  - text: ''
    uptime: 17249.7
  - text: |
      read 1
      in 4026533040
      look 17252.69
      listener 0.0.0.0 22
      listener 0.0.0.0 8080
      listener :: 22
    uptime: 17252.68
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  605523    3921    0    0    0     0          0         0   199006    2718    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth0/operstate:up
      /sys/class/net/eth0/address:02:6e:64:00:00:0c
      /sys/class/net/lo/flags:0x9
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/lo/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/eth0/mtu:1500
    uptime: 17249.7
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  681041    5014    0    0    0     0          0         0   289808    3469    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/carrier_changes:0
    uptime: 17252.67
  keepalived:
  - text: |
      absent
    uptime: 17249.7
  - text: |
      absent
    uptime: 17252.67
  tcp_ext:
  - text: |
      4026533040 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 4 0 1 0 0 15 1124 1292 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 9 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1459 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1459 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 548349 160466 0 0 0 0 0 4106 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 2 64 3885 0 0 0 0 0 3885 2710 0 0 0 0 0 0 0 0 0 2710
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 962 0 0 801 3885 2710 0 0 0 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6RcvbufErrors Udp6SndbufErrors
      /proc/1/net/snmp6:Six: 29 0 0 0 6 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 17249.7
  - text: |
      4026533040 1

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 4 0 1 0 0 15 1368 1656 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 9 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1966 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1966 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 608285 240698 0 0 0 0 0 5194 0 0 0 0
      /proc/1/net/snmp:Ip: 2 64 4973 0 0 0 0 0 4973 3460 0 0 0 0 0 0 0 0 0 3460
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 1082 0 0 801 4973 3479 0 0 0 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 34 0 0 0 7 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 17252.67
  sockstat:
  - text: "4026533040 1\n\n/proc/1/net/sockstat:sockets: used 809\n/proc/1/net/sockstat:TCP: inuse 803 orphan 41 tw 0 alloc 3069 mem 663\n/proc/1/net/sockstat:UDP: inuse 0 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 809\n/proc/meminfo:MemTotal:       24681188 kB\n/proc/meminfo:MemAvailable:   22878744 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\nkernel 7.3.0\npage 3608 902\n"
    uptime: 17249.7
  - text: |
      4026533040 1

      /proc/1/net/sockstat:sockets: used 809
      /proc/1/net/sockstat:TCP: inuse 803 orphan 36 tw 0 alloc 3205 mem 918
      /proc/1/net/sockstat:UDP: inuse 0 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 809
    uptime: 17252.67
  tcp_retransmits:
  - text: |+
      4026533040 1

    uptime: 17249.7
  - text: |+
      4026533040 1

    uptime: 17252.67
  udp_sockets:
  - text: |+
      4026533040 1

    uptime: 17249.7
  - text: |+
      4026533040 1

    uptime: 17252.67
  silent_peers:
  - text: |
      read 1
    uptime: 17249.7
  routes:
  - text: |
      4026533040 1

      /proc/1/net/route:eth0 00000000 020012C6 0003 0 00000000 0
      /proc/1/net/route:Iface
    uptime: 17249.7
  host_addresses:
  - text: |
      4026533040 1

      /proc/1/net/fib_trie:198.18.0.12

      lo 00:00:00:00:00:00
      eth0 02:88:cc:56:7e:1c
    uptime: 17249.7
  identity:
  - text: |
      hostname=node-2
      kernel=7.3.0
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 561252 251010 300174 574049 2330 0 10131 28843 0 0
      cpu1 607432 274597 284095 510323 6234 0 16482 27852 0 0
      btime 1798230591
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 17249.7
  keepalived_log:
  - text: |
      absent
    uptime: 17249.7
  kube_proxy:
  - text: |
      absent
    uptime: 17249.7
  ports:
  - text: |
      4026533040 1

      range 1 32768 60999 28232 2 1 804
    uptime: 17249.7
  programs:
  - text: "programs 8\nuser 0 root\nuser 900 netdiag\nrun 1 39 1724957 1724957 20000 900\t\tsshd\nrun 7 1 1724447 1724966 20000 0\t\tsh\nrun 1 34 1724472 1724472 4096 0\t\tapi\nrun 2 35 1724473 1724953 20000 0\t\tsshd\nrun 1 53 1724967 1724967 20000 0\t\thead\nrun 1 41 1724962 1724962 20000 0\t\tsudo\nrun 1 50 1724966 1724966 20000 0\t\ttimeout\nrun 1 40 1724962 1724962 20000 900\t\tsh\n"
    uptime: 17249.7
  route_rules:
  - text: |
      one network
    uptime: 17249.7
  rp_filter:
  - text: |
      in 4026533040
      lo/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      eth0/rp_filter:0
    uptime: 17249.7
  veths:
  - text: |+
      4026533040 1


    uptime: 17249.7
  vhost:
  - text: |
      absent
    uptime: 17249.7
  unix_queues:
  - text: ''
    uptime: 17249.7
  - text: ''
    uptime: 17249.91
  - text: ''
    uptime: 17252.67
  listen_queues:
  - text: |
      in 4026533040
      0      128    0.0.0.0:22   0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      511    0.0.0.0:8080 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22      [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 17249.72
  - text: ''
    uptime: 17249.91
  - text: ''
    uptime: 17252.67
  qdisc:
  - text: "in 4026533040\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 17249.74
  - text: "in 4026533040\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 17252.71
  units:
  - text: "way process 46 (sh) S 45 40 40 0 -1 4194624 146 58 0 0 0 0 0 0 39 19 1 0 1724965 4710400 646 18446744073709551615 93995012186112 93995012262841 140728057780576 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 93995012292144 93995012297280 93995177148416 140728057782031 140728057782034 140728057782034 140728057782252 0 \nway process 45 (sh) S 42 40 40 0 -1 4194368 292 0 0 0 0 0 0 0 20 0 1 0 1724964 4202496 451 18446744073709551615 93995012186112 93995012262841 140728057780576 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 93995012292144 93995012297280 93995177148416 140728057782031 140728057782034 140728057782034 140728057782252 0 \nway process 42 (sh) S 41 40 40 0 -1 4194304 454 108 0 0 0 0 0 0 20 0 1 0 1724962 2961408 493 18446744073709551615 93995012186112 93995012262841 140728057780576 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 93995012292144 93995012297280 93995177148416 140728057782031 140728057782034 140728057782034 140728057782252 0 \nway process 41 (sudo) S 40 40 40 0 -1 4194560 253 0 0 0 0 0 0 0 20 0 1 0 1724962 7028736 1075 18446744073709551615 94142000775168 94142000960145 140726248140672 0 0 0 0 0 134969863 1 0 0 17 0 0 0 0 0 0 94142001023760 94142001033976 94142599995392 140726248144637 140726248144648 140726248144648 140726248144874 0 \nway process 40 (sh) S 39 40 40 0 -1 4194560 193 0 0 0 0 0 0 0 20 0 1 0 1724962 2654208 358 18446744073709551615 94179723804672 94179723881401 140726252412336 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94179723910704 94179723915840 94179899133952 140726252420879 140726252420896 140726252420896 140726252421104 0 \nway process 39 (sshd) S 37 37 37 0 -1 4194624 564 0 0 0 0 0 0 0 20 0 1 0 1724957 18092032 1534 18446744073709551615 94606539956224 94606540800909 140727495136208 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 94606541154160 94606541170320 94607408369664 140727495143245 140727495143269 140727495143269 140727495143401 0 \nway process 37 (sshd) S 35 37 37 0 -1 4194560 646 289 0 0 0 0 0 0 20 0 1 0 1724953 17072128 2487 18446744073709551615 94606539956224 94606540800909 140727495136208 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94606541154160 94606541170320 94607408369664 140727495143245 140727495143269 140727495143269 140727495143401 0 \nway process 35 (sshd) S 1 0 0 0 -1 4194560 565 542 0 0 0 0 0 0 20 0 1 0 1724473 15826944 2284 18446744073709551615 94188238000128 94188238844813 140723282760240 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94188239198064 94188239214224 94188695773184 140723282767696 140723282767717 140723282767717 140723282767849 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 230 2732 0 1 0 0 2 0 20 0 1 0 1724447 2654208 387 18446744073709551615 94506374488064 94506374564793 140727122413552 0 0 0 0 3 65536 1 0 0 17 0 0 0 0 0 0 94506374594096 94506374599232 94506495086592 140727122415428 140727122415468 140727122415468 140727122415600 0 \nway connection 198.18.0.1 40828 198.18.0.12 22\nway netns 4026533040\nmanager sysv\napi 34\n---\n1 0 1724447\n34 1 1724472\n35 1 1724473\n37 35 1724953\n39 37 1724957\n40 39 1724962\n41 40 1724962\n42 41 1724962\n45 42 1724964\n46 45 1724965\n48 46 1724965\n50 48 1724966\n51 48 1724966\n52 50 1724966\n53 51 1724967\n71 52 1724974\n72 71 1724974\n73 71 1724974\nway route 198.18.0.1 from 198.18.0.12 dev eth0 uid 0 \\    cache \n"
    uptime: 17249.74
  netns:
  - text: "total 1 own 4026533040 \nunread \n4026533040 1 18\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 230 2732 0 1 0 0 2 0 20 0 1 0 1724447 2654208 387 18446744073709551615 94506374488064 94506374564793 140727122413552 0 0 0 0 3 65536 1 0 0 17 0 0 0 0 0 0 94506374594096 94506374599232 94506495086592 140727122415428 140727122415468 140727122415468 140727122415600 0\n/proc/1/cgroup:9:name=systemd:/\n/proc/1/cgroup:8:pids:/\n/proc/1/cgroup:7:blkio:/\n/proc/1/cgroup:6:freezer:/\n/proc/1/cgroup:5:devices:/\n/proc/1/cgroup:4:memory:/\n/proc/1/cgroup:3:cpuset:/\n/proc/1/cgroup:2:cpuacct:/\n/proc/1/cgroup:1:cpu:/\n/proc/1/cgroup:0::/\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 230 2732 0 1 0 0 2 0 20 0 1 0 1724447 2654208 387 18446744073709551615 94506374488064 94506374564793 140727122413552 0 0 0 0 3 65536 1 0 0 17 0 0 0 0 0 0 94506374594096 94506374599232 94506495086592 140727122415428 140727122415468 140727122415468 140727122415600 0\n/proc/self/status:CapEff:\t000001fff4bcffff\n\n\n"
    uptime: 17249.74
  socket_fds:
  - text: "unwalked 0\ndetached 0\ntuns 0\nlost 0\ntotal 810\nowner 18172273 35\nowner 18172259 34\nowner 18172274 35\nholds 34 listen=1 established=800\nholds 35 listen=2\nholds 41 netlink=1\nholds 39 unix=2 established=1\nholds 37 established=1 unix=2\n\n/proc/34/stat:34 (api) S 1 34 34 0 -1 4194560 1237 0 0 0 2 3 0 0 20 0 1 0 1724472 14331904 2523 18446744073709551615 4321280 7148169 140724733600464 0 0 0 0 16781319 16384 1 0 0 17 0 0 0 0 0 0 9723336 11027064 677249024 140724733603655 140724733603711 140724733603711 140724733603812 0\n/proc/34/limits:Max open files            4096                 20000                files     \n/proc/34/cgroup:9:name=systemd:/\n/proc/34/cgroup:8:pids:/\n/proc/34/cgroup:4:memory:/\n/proc/34/cgroup:3:cpuset:/\n/proc/34/cgroup:2:cpuacct:/\n/proc/34/cgroup:1:cpu:/\n/proc/34/cgroup:0::/\n/proc/35/stat:35 (sshd) S 1 0 0 0 -1 4194560 565 542 0 0 0 0 0 0 20 0 1 0 1724473 15826944 2284 18446744073709551615 94188238000128 94188238844813 140723282760240 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94188239198064 94188239214224 94188695773184 140723282767696 140723282767717 140723282767717 140723282767849 0\n/proc/35/limits:Max open files            20000                20000                files     \n/proc/35/cgroup:9:name=systemd:/\n/proc/35/cgroup:8:pids:/\n/proc/35/cgroup:4:memory:/\n/proc/35/cgroup:3:cpuset:/\n/proc/35/cgroup:2:cpuacct:/\n/proc/35/cgroup:1:cpu:/\n/proc/35/cgroup:0::/\n/proc/41/stat:41 (sudo) S 40 40 40 0 -1 4194560 253 0 0 0 0 0 0 0 20 0 1 0 1724962 7028736 1075 18446744073709551615 94142000775168 94142000960145 140726248140672 0 0 0 0 0 134969863 1 0 0 17 0 0 0 0 0 0 94142001023760 94142001033976 94142599995392 140726248144637 140726248144648 140726248144648 140726248144874 0\n/proc/41/limits:Max open files            20000                20000                files     \n/proc/41/cgroup:9:name=systemd:/\n/proc/41/cgroup:8:pids:/\n/proc/41/cgroup:4:memory:/\n/proc/41/cgroup:3:cpuset:/\n/proc/41/cgroup:2:cpuacct:/\n/proc/41/cgroup:1:cpu:/\n/proc/41/cgroup:0::/\n/proc/39/stat:39 (sshd) S 37 37 37 0 -1 4194624 565 0 0 0 0 0 0 0 20 0 1 0 1724957 18092032 1534 18446744073709551615 94606539956224 94606540800909 140727495136208 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 94606541154160 94606541170320 94607408369664 140727495143245 140727495143269 140727495143269 140727495143401 0\n/proc/39/limits:Max open files            20000                20000                files     \n/proc/39/cgroup:9:name=systemd:/\n/proc/39/cgroup:8:pids:/\n/proc/39/cgroup:4:memory:/\n/proc/39/cgroup:3:cpuset:/\n/proc/39/cgroup:2:cpuacct:/\n/proc/39/cgroup:1:cpu:/\n/proc/39/cgroup:0::/\n/proc/37/stat:37 (sshd) S 35 37 37 0 -1 4194560 646 289 0 0 0 0 0 0 20 0 1 0 1724953 17072128 2487 18446744073709551615 94606539956224 94606540800909 140727495136208 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94606541154160 94606541170320 94607408369664 140727495143245 140727495143269 140727495143269 140727495143401 0\n/proc/37/limits:Max open files            20000                20000                files     \n/proc/37/cgroup:9:name=systemd:/\n/proc/37/cgroup:8:pids:/\n/proc/37/cgroup:4:memory:/\n/proc/37/cgroup:3:cpuset:/\n/proc/37/cgroup:2:cpuacct:/\n/proc/37/cgroup:1:cpu:/\n/proc/37/cgroup:0::/\n\ndr-x------ 2 0 0 806 Dec 26 01:17 /proc/34/fd\nlrwxrwxrwx 1 0 0   0 Dec 26 01:17 /proc/34/ns/net -> net:[4026533040]\ndr-x------ 2 0 0   5 Dec 26 01:17 /proc/35/fd\nlrwxrwxrwx 1 0 0   0 Dec 26 01:17 /proc/35/ns/net -> net:[4026533040]\ndr-x------ 2 0 0   6 Dec 26 01:17 /proc/37/fd\nlrwxrwxrwx 1 0 0   0 Dec 26 01:17 /proc/37/ns/net -> net:[4026533040]\ndr-x------ 2 0 0   9 Dec 26 01:17 /proc/39/fd\nlrwxrwxrwx 1 0 0   0 Dec 26 01:17 /proc/39/ns/net -> net:[4026533040]\ndr-x------ 2 0 0   7 Dec 26 01:17 /proc/41/fd\nlrwxrwxrwx 1 0 0   0 Dec 26 01:17 /proc/41/ns/net -> net:[4026533040]\n"
    uptime: 17249.75
  acceptors:
  - text: |
      none
    uptime: 17249.79
  addresses:
  - text: |
      4026533040 1

      /proc/1/net/if_inet6:

      via eth0 020012C6 02:88:cc:56:7e:1c
      198.18.0.2       0x1         0x2         02:92:07:ad:fc:74     *        eth0
      198.18.0.1       0x1         0x2         02:22:f5:e4:4a:d6     *        eth0

      2: eth0    inet 198.18.0.12/24 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 17249.79
  clock:
  - text: |
      now 1798247841
      clocksource tsc
      daemon none
    uptime: 17249.79
  container_runtime:
  - text: |
      client curl
    uptime: 17249.8
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 17249.81
  expected_paths:
  - text: |
      unasked
    uptime: 17249.81
  flow_attempts:
  - text: |
      unasked
    uptime: 17249.82
  flow_capture:
  - text: |
      unasked
    uptime: 17249.82
  flow_filter:
  - text: |
      unasked
    uptime: 17249.82
  flow_route:
  - text: |
      unasked
    uptime: 17249.82
  flow_seen:
  - text: |
      unasked
    uptime: 17249.82
  kernel_log:
  - text: |
      dmesg [11984.360244] up0: entered allmulticast mode
      226 11984.360282 17244.680545 port14: entered promiscuous mode
    uptime: 17249.82
  kernel_modules:
  - text: |
      vhost_net disabled
      br_netfilter disabled
      tcp_bbr disabled
      sch_fq disabled
      8021q disabled
      bonding disabled
    uptime: 17249.83
  net_config:
  - text: "= in 4026533040\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if6: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:88:cc:56:7e:1c brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.0.12/24 scope global eth0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.18.0.2 dev eth0 table main proto boot scope global \nunicast 198.18.0.0/24 dev eth0 table main proto kernel scope link src 198.18.0.12 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.0.12 dev eth0 table local proto kernel scope host src 198.18.0.12 \nbroadcast 198.18.0.255 dev eth0 table local proto kernel scope link src 198.18.0.12 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::88:ccff:fe56:7e1c/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::88:ccff:fe56:7e1c dev eth0 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_enable_probe:0\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\n\
      ipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/lo/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_filter:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n"
    uptime: 17249.84
  net_config_full:
  - text: "= in 4026533040\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if6: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:88:cc:56:7e:1c brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.0.12/24 scope global eth0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.18.0.2 dev eth0 table main proto boot scope global \nunicast 198.18.0.0/24 dev eth0 table main proto kernel scope link src 198.18.0.12 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.0.12 dev eth0 table local proto kernel scope host src 198.18.0.12 \nbroadcast 198.18.0.255 dev eth0 table local proto kernel scope link src 198.18.0.12 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::88:ccff:fe56:7e1c/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::88:ccff:fe56:7e1c dev eth0 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_enable_probe:0\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\n\
      ipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/lo/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_filter:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n= offload\nFeatures for eth0:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload:\
      \ on\ngeneric-receive-offload: off\nlarge-receive-offload: off [fixed]\nFeatures for lo:\nrx-checksumming: on [fixed]\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\n"
    uptime: 17249.86
  resolver:
  - text: |
      conf
      ---
    uptime: 17249.89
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
    uptime: 17249.89
  certificates:
  - text: |
      now 1798247843
    uptime: 17252.67
  forwarding:
  - text: |+
      4026533040 1

    uptime: 17252.67
  next_hops:
  - text: |+
      4026533040 1

    uptime: 17252.67
  nics:
  - text: ''
    uptime: 17252.67
  packet_filter:
  - text: |
      lost 0 0
    uptime: 17252.67
  sysctl_net:
  - text: "in 4026533040\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 17252.67
  tracked_flows:
  - text: |
      size 0
    uptime: 17252.67
  left_open:
  - text: |
      none
    uptime: 17252.71
