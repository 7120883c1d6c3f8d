host: node-4
taken: '2026-12-26T01:17:27Z'
root: true
root_reason: ''
host_key: ''
probes:
  container_engine:
  - text: ''
    uptime: 17256.11
  container_network:
  - text: |
      none
    uptime: 17259.19
  bonding:
  - text: |
      none
    uptime: 17256.11
  - text: |
      none
    uptime: 17259.11
  ipvs:
  - text: |
      absent
    uptime: 17256.11
  - text: |
      absent
    uptime: 17259.11
  kernel_tables:
  - text: "4026533109 1\n\nmachine \nMemAvailable:   22809372 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 17256.11
  - text: "4026533109 1\n\nmachine \nMemAvailable:   22853832 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 17259.11
  failing_flows:
  - text: ''
    uptime: 17256.11
  - text: |
      read 1
    uptime: 17259.11
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  467661    1926    0    0    0     0          0         0    72516     973    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth0/operstate:up
      /sys/class/net/eth0/address:02:6e:64:00:00:0e
      /sys/class/net/lo/flags:0x9
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/lo/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/eth0/mtu:1500
    uptime: 17256.11
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  469017    1946    0    0    0     0          0         0   110582     986    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/carrier_changes:0
    uptime: 17259.11
  keepalived:
  - text: |
      absent
    uptime: 17256.11
  - text: |
      absent
    uptime: 17259.11
  tcp_ext:
  - text: |
      4026533109 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 306 0 0 0 0 15 616 17 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 9 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 31 0 0 0 0 0 0 0 0 0 0 0 0 0 0 30 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 438137 58350 0 0 0 0 0 2107 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 2 64 1885 0 0 0 0 0 1885 964 0 0 0 0 0 0 0 0 0 964
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 614 0 306 307 1885 964 0 0 0 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6RcvbufErrors Udp6SndbufErrors
      /proc/1/net/snmp6:Six: 34 0 0 0 7 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 17256.11
  - text: |
      4026533109 1

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 307 0 0 0 0 15 622 22 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 9 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 58 0 0 0 0 0 0 0 0 0 0 0 0 0 0 58 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 438933 96178 0 0 0 0 0 2122 0 0 0 0
      /proc/1/net/snmp:Ip: 2 64 1900 0 0 0 0 0 1900 976 0 0 0 0 0 0 0 0 0 976
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 616 0 307 308 1900 994 0 0 0 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 39 0 0 0 8 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 17259.11
  sockstat:
  - text: "4026533109 1\n\n/proc/1/net/sockstat:sockets: used 621\n/proc/1/net/sockstat:TCP: inuse 309 orphan 34 tw 0 alloc 3126 mem 662\n/proc/1/net/sockstat:UDP: inuse 0 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 315\n/proc/meminfo:MemTotal:       24681188 kB\n/proc/meminfo:MemAvailable:   22809372 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\nkernel 7.3.0\npage 3608 902\n"
    uptime: 17256.11
  - text: |
      4026533109 1

      /proc/1/net/sockstat:sockets: used 623
      /proc/1/net/sockstat:TCP: inuse 310 orphan 34 tw 0 alloc 3220 mem 658
      /proc/1/net/sockstat:UDP: inuse 0 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 316
    uptime: 17259.11
  tcp_retransmits:
  - text: |+
      4026533109 1

    uptime: 17256.11
  - text: |+
      4026533109 1

    uptime: 17259.11
  udp_sockets:
  - text: |+
      4026533109 1

    uptime: 17256.11
  - text: |+
      4026533109 1

    uptime: 17259.11
  silent_peers:
  - text: |
      read 1
    uptime: 17256.11
  routes:
  - text: |
      4026533109 1

      /proc/1/net/route:eth0 00000000 020012C6 0003 0 00000000 0
      /proc/1/net/route:Iface
    uptime: 17256.11
  host_addresses:
  - text: |
      4026533109 1

      /proc/1/net/fib_trie:198.18.0.14

      lo 00:00:00:00:00:00
      eth0 02:41:4f:4b:64:02
    uptime: 17256.11
  identity:
  - text: |
      hostname=node-4
      kernel=7.3.0
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 561474 251021 300241 574398 2330 0 10139 28844 0 0
      cpu1 607569 274606 284376 510539 6234 0 16485 27852 0 0
      btime 1798230591
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 17256.11
  keepalived_log:
  - text: |
      absent
    uptime: 17256.11
  kube_proxy:
  - text: |
      absent
    uptime: 17256.11
  ports:
  - text: |
      4026533109 1

      range 1 32768 60999 28232 2 1 310
    uptime: 17256.11
  programs:
  - text: "programs 8\nuser 0 root\nuser 900 netdiag\nrun 1 39 1725602 1725602 20000 900\t\tsshd\nrun 7 1 1724447 1725610 20000 0\t\tsh\nrun 1 34 1724474 1724474 1024 0\t\tlegacy-api\nrun 2 35 1724475 1725598 20000 0\t\tsshd\nrun 1 53 1725610 1725610 20000 0\t\thead\nrun 1 41 1725607 1725607 20000 0\t\tsudo\nrun 1 50 1725610 1725610 20000 0\t\ttimeout\nrun 1 40 1725606 1725606 20000 900\t\tsh\n"
    uptime: 17256.11
  route_rules:
  - text: |
      one network
    uptime: 17256.11
  rp_filter:
  - text: |
      in 4026533109
      lo/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      eth0/rp_filter:0
    uptime: 17256.11
  veths:
  - text: |+
      4026533109 1


    uptime: 17256.11
  vhost:
  - text: |
      absent
    uptime: 17256.11
  unix_queues:
  - text: ''
    uptime: 17256.11
  - text: ''
    uptime: 17256.3
  - text: ''
    uptime: 17259.11
  listen_queues:
  - text: |
      in 4026533109
      0      128    0.0.0.0:22   0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128    0.0.0.0:9000 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22      [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 17256.13
  - text: ''
    uptime: 17256.3
  - text: ''
    uptime: 17259.11
  qdisc:
  - text: "in 4026533109\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 17256.13
  - text: "in 4026533109\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 17259.19
  units:
  - text: "way process 46 (sh) S 45 40 40 0 -1 4194624 146 60 0 0 0 0 0 0 39 19 1 0 1725609 4710400 672 18446744073709551615 94862310944768 94862311021497 140732195822272 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94862311050800 94862311055936 94863223980032 140732195823375 140732195823378 140732195823378 140732195823596 0 \nway process 45 (sh) S 42 40 40 0 -1 4194368 294 0 0 0 0 0 0 0 20 0 1 0 1725609 4202496 506 18446744073709551615 94862310944768 94862311021497 140732195822272 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94862311050800 94862311055936 94863223980032 140732195823375 140732195823378 140732195823378 140732195823596 0 \nway process 42 (sh) S 41 40 40 0 -1 4194304 457 109 0 0 0 0 0 0 20 0 1 0 1725607 2961408 538 18446744073709551615 94862310944768 94862311021497 140732195822272 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94862311050800 94862311055936 94863223980032 140732195823375 140732195823378 140732195823378 140732195823596 0 \nway process 41 (sudo) S 40 40 40 0 -1 4194560 253 0 0 0 0 0 0 0 20 0 1 0 1725607 7028736 1073 18446744073709551615 94036552724480 94036552909457 140737335971920 0 0 0 0 0 134969863 1 0 0 17 1 0 0 0 0 0 94036552973072 94036552983288 94037586714624 140737335979773 140737335979784 140737335979784 140737335980010 0 \nway process 40 (sh) S 39 40 40 0 -1 4194560 194 0 0 0 0 0 0 0 20 0 1 0 1725606 2654208 386 18446744073709551615 94340615213056 94340615289785 140737395163584 0 0 0 0 0 65538 1 0 0 17 1 0 0 0 0 0 94340615319088 94340615324224 94340712558592 140737395166991 140737395167008 140737395167008 140737395167216 0 \nway process 39 (sshd) S 37 37 37 0 -1 4194624 570 0 0 0 0 0 0 0 20 0 1 0 1725602 18120704 1625 18446744073709551615 94549456056320 94549456901005 140736402363856 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 94549457254256 94549457270416 94549691281408 140736402366285 140736402366309 140736402366309 140736402366441 0 \nway process 37 (sshd) S 35 37 37 0 -1 4194560 641 289 0 0 0 0 0 0 20 0 1 0 1725598 17072128 2484 18446744073709551615 94549456056320 94549456901005 140736402363856 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94549457254256 94549457270416 94549691281408 140736402366285 140736402366309 140736402366309 140736402366441 0 \nway process 35 (sshd) S 1 0 0 0 -1 4194560 563 546 0 0 0 0 1 0 20 0 1 0 1724475 15826944 2278 18446744073709551615 94181315395584 94181316240269 140728335470736 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94181316593520 94181316609680 94182092193792 140728335474512 140728335474533 140728335474533 140728335474665 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 227 2737 0 0 0 0 2 0 20 0 1 0 1724447 2654208 366 18446744073709551615 94391882309632 94391882386361 140728873113264 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94391882415664 94391882420800 94391926980608 140728873119556 140728873119596 140728873119596 140728873119728 0 \nway connection 198.18.0.1 40382 198.18.0.14 22\nway netns 4026533109\nmanager sysv\nlegacy-api 34\n---\n1 0 1724447\n34 1 1724474\n35 1 1724475\n37 35 1725598\n39 37 1725602\n40 39 1725606\n41 40 1725607\n42 41 1725607\n45 42 1725609\n46 45 1725609\n48 46 1725610\n50 48 1725610\n51 48 1725610\n52 50 1725610\n53 51 1725610\n71 52 1725614\n72 71 1725614\n73 71 1725614\nway route 198.18.0.1 from 198.18.0.14 dev eth0 uid 0 \\    cache \n"
    uptime: 17256.13
  netns:
  - text: "total 1 own 4026533109 \nunread \n4026533109 1 18\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 227 2737 0 0 0 0 2 0 20 0 1 0 1724447 2654208 366 18446744073709551615 94391882309632 94391882386361 140728873113264 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94391882415664 94391882420800 94391926980608 140728873119556 140728873119596 140728873119596 140728873119728 0\n/proc/1/cgroup:9:name=systemd:/\n/proc/1/cgroup:8:pids:/\n/proc/1/cgroup:7:blkio:/\n/proc/1/cgroup:6:freezer:/\n/proc/1/cgroup:5:devices:/\n/proc/1/cgroup:4:memory:/\n/proc/1/cgroup:3:cpuset:/\n/proc/1/cgroup:2:cpuacct:/\n/proc/1/cgroup:1:cpu:/\n/proc/1/cgroup:0::/\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 227 2737 0 0 0 0 2 0 20 0 1 0 1724447 2654208 366 18446744073709551615 94391882309632 94391882386361 140728873113264 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94391882415664 94391882420800 94391926980608 140728873119556 140728873119596 140728873119596 140728873119728 0\n/proc/self/status:CapEff:\t000001fff4bcffff\n\n\n"
    uptime: 17256.14
  socket_fds:
  - text: "unwalked 0\nspare 2816\nended 4026533109 307 306\ndetached 306\ntuns 0\nlost 0\ntotal 622\nowner 18173026 34\nowner 18173045 35\nowner 18173044 35\nholds 34 close_wait_port=9000 listen=1 close_wait=306 detached=306\nholds 35 listen=2\nholds 41 netlink=1\nholds 39 unix=2 established=1\nholds 37 established=1 unix=2\napart 34 18173046 18173048 18173050 18173052 18173054 18173056 18173058 18173060 18172512 18172515 18172525 18172535 18172545 18172556 18172582 18172587 18172592 18172596 18172609 18172656 18172662 18172666 18172698 18172709 18172713 18172716 18172722 18172730 18172734 18172738 18172744 18172754 18172758 18172762 18172770 18172777 18172783 18172872 18172927 18173960 18173964 18173972 18173976 18173986 18173995 18174004 18174011 18174018 18174025 18174030 18174035 18174039 18174045 18174049 18174079 18174178 18174223 18174226 18174230 18174234 18174238 18174242 18174246 18174257 18174263 18174267 18174271 18174278 18174288 18174292 18174296 18174300 18174304 18174444 18174566 18174580 18174583 18174588 18174597 18174601 18174605 18174610 18174613 18174622 18174626 18174630 18174634 18174638 18174642 18174646 18174650 18174655 18174739 18174743 18174747 18174751 18174755 18174759 18174763 18174768\n\n/proc/34/stat:34 (legacy-api) S 1 34 34 0 -1 4194560 1198 0 0 0 2 0 0 0 20 0 1 0 1724474 14147584 2397 18446744073709551615 4321280 7148169 140735147821264 0 0 0 0 16781319 16384 1 0 0 17 0 0 0 0 0 0 9723336 11027064 863838208 140735147826986 140735147827071 140735147827071 140735147827172 0\n/proc/34/limits:Max open files            1024                 20000                files     \n/proc/34/cgroup:9:name=systemd:/\n/proc/34/cgroup:8:pids:/\n/proc/34/cgroup:4:memory:/\n/proc/34/cgroup:3:cpuset:/\n/proc/34/cgroup:2:cpuacct:/\n/proc/34/cgroup:1:cpu:/\n/proc/34/cgroup:0::/\n/proc/35/stat:35 (sshd) S 1 0 0 0 -1 4194560 563 546 0 0 0 0 1 0 20 0 1 0 1724475 15826944 2278 18446744073709551615 94181315395584 94181316240269 140728335470736 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94181316593520 94181316609680 94182092193792 140728335474512 140728335474533 140728335474533 140728335474665 0\n/proc/35/limits:Max open files            20000                20000                files     \n/proc/35/cgroup:9:name=systemd:/\n/proc/35/cgroup:8:pids:/\n/proc/35/cgroup:4:memory:/\n/proc/35/cgroup:3:cpuset:/\n/proc/35/cgroup:2:cpuacct:/\n/proc/35/cgroup:1:cpu:/\n/proc/35/cgroup:0::/\n/proc/41/stat:41 (sudo) S 40 40 40 0 -1 4194560 253 0 0 0 0 0 0 0 20 0 1 0 1725607 7028736 1073 18446744073709551615 94036552724480 94036552909457 140737335971920 0 0 0 0 0 134969863 1 0 0 17 1 0 0 0 0 0 94036552973072 94036552983288 94037586714624 140737335979773 140737335979784 140737335979784 140737335980010 0\n/proc/41/limits:Max open files            20000                20000                files     \n/proc/41/cgroup:9:name=systemd:/\n/proc/41/cgroup:8:pids:/\n/proc/41/cgroup:4:memory:/\n/proc/41/cgroup:3:cpuset:/\n/proc/41/cgroup:2:cpuacct:/\n/proc/41/cgroup:1:cpu:/\n/proc/41/cgroup:0::/\n/proc/39/stat:39 (sshd) S 37 37 37 0 -1 4194624 570 0 0 0 0 0 0 0 20 0 1 0 1725602 18120704 1625 18446744073709551615 94549456056320 94549456901005 140736402363856 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 94549457254256 94549457270416 94549691281408 140736402366285 140736402366309 140736402366309 140736402366441 0\n/proc/39/limits:Max open files            20000                20000                files     \n/proc/39/cgroup:9:name=systemd:/\n/proc/39/cgroup:8:pids:/\n/proc/39/cgroup:4:memory:/\n/proc/39/cgroup:3:cpuset:/\n/proc/39/cgroup:2:cpuacct:/\n/proc/39/cgroup:1:cpu:/\n/proc/39/cgroup:0::/\n/proc/37/stat:37 (sshd) S 35 37 37 0 -1 4194560 641 289 0 0 0 0 0 0 20 0 1 0 1725598 17072128 2484 18446744073709551615 94549456056320 94549456901005 140736402363856 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94549457254256 94549457270416 94549691281408 140736402366285 140736402366309 140736402366309 140736402366441 0\n/proc/37/limits:Max open files            20000                20000                files     \n/proc/37/cgroup:9:name=systemd:/\n/proc/37/cgroup:8:pids:/\n\
      /proc/37/cgroup:4:memory:/\n/proc/37/cgroup:3:cpuset:/\n/proc/37/cgroup:2:cpuacct:/\n/proc/37/cgroup:1:cpu:/\n/proc/37/cgroup:0::/\n\ndr-x------ 2 0 0 618 Dec 26 01:17 /proc/34/fd\nlrwxrwxrwx 1 0 0   0 Dec 26 01:17 /proc/34/ns/net -> net:[4026533109]\ndr-x------ 2 0 0   5 Dec 26 01:17 /proc/35/fd\nlrwxrwxrwx 1 0 0   0 Dec 26 01:17 /proc/35/ns/net -> net:[4026533109]\ndr-x------ 2 0 0   6 Dec 26 01:17 /proc/37/fd\nlrwxrwxrwx 1 0 0   0 Dec 26 01:17 /proc/37/ns/net -> net:[4026533109]\ndr-x------ 2 0 0   9 Dec 26 01:17 /proc/39/fd\nlrwxrwxrwx 1 0 0   0 Dec 26 01:17 /proc/39/ns/net -> net:[4026533109]\ndr-x------ 2 0 0   7 Dec 26 01:17 /proc/41/fd\nlrwxrwxrwx 1 0 0   0 Dec 26 01:17 /proc/41/ns/net -> net:[4026533109]\n"
    uptime: 17256.14
  acceptors:
  - text: |
      none
    uptime: 17256.2
  addresses:
  - text: |
      4026533109 1

      /proc/1/net/if_inet6:

      via eth0 020012C6 02:41:4f:4b:64:02
      198.18.0.1       0x1         0x2         02:22:f5:e4:4a:d6     *        eth0
      198.18.0.2       0x1         0x2         02:92:07:ad:fc:74     *        eth0

      2: eth0    inet 198.18.0.14/24 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 17256.2
  clock:
  - text: |
      now 1798247847
      clocksource tsc
      daemon none
    uptime: 17256.2
  container_runtime:
  - text: |
      client curl
    uptime: 17256.21
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 17256.22
  expected_paths:
  - text: |
      unasked
    uptime: 17256.22
  flow_attempts:
  - text: |
      unasked
    uptime: 17256.22
  flow_capture:
  - text: |
      unasked
    uptime: 17256.22
  flow_filter:
  - text: |
      unasked
    uptime: 17256.22
  flow_route:
  - text: |
      unasked
    uptime: 17256.22
  flow_seen:
  - text: |
      unasked
    uptime: 17256.22
  kernel_log:
  - text: |
      dmesg [11984.360244] up0: entered allmulticast mode
      226 11984.360282 17244.680545 port14: entered promiscuous mode
    uptime: 17256.23
  kernel_modules:
  - text: |
      vhost_net disabled
      br_netfilter disabled
      tcp_bbr disabled
      sch_fq disabled
      8021q disabled
      bonding disabled
    uptime: 17256.24
  net_config:
  - text: "= in 4026533109\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if8: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:41:4f:4b:64:02 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.0.14/24 scope global eth0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.18.0.2 dev eth0 table main proto boot scope global \nunicast 198.18.0.0/24 dev eth0 table main proto kernel scope link src 198.18.0.14 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.0.14 dev eth0 table local proto kernel scope host src 198.18.0.14 \nbroadcast 198.18.0.255 dev eth0 table local proto kernel scope link src 198.18.0.14 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::41:4fff:fe4b:6402/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::41:4fff:fe4b:6402 dev eth0 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_enable_probe:0\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\n\
      ipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/lo/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_filter:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n"
    uptime: 17256.25
  net_config_full:
  - text: "= in 4026533109\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if8: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:41:4f:4b:64:02 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.0.14/24 scope global eth0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.18.0.2 dev eth0 table main proto boot scope global \nunicast 198.18.0.0/24 dev eth0 table main proto kernel scope link src 198.18.0.14 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.0.14 dev eth0 table local proto kernel scope host src 198.18.0.14 \nbroadcast 198.18.0.255 dev eth0 table local proto kernel scope link src 198.18.0.14 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::41:4fff:fe4b:6402/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::41:4fff:fe4b:6402 dev eth0 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_enable_probe:0\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\n\
      ipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/lo/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_filter:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n= offload\nFeatures for eth0:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload:\
      \ on\ngeneric-receive-offload: off\nlarge-receive-offload: off [fixed]\nFeatures for lo:\nrx-checksumming: on [fixed]\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\n"
    uptime: 17256.26
  resolver:
  - text: |
      conf
      ---
    uptime: 17256.28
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
    uptime: 17256.29
  certificates:
  - text: |
      now 1798247850
    uptime: 17259.11
  forwarding:
  - text: |+
      4026533109 1

    uptime: 17259.11
  next_hops:
  - text: |+
      4026533109 1

    uptime: 17259.11
  nics:
  - text: ''
    uptime: 17259.11
  packet_filter:
  - text: |
      lost 0 0
    uptime: 17259.11
  sysctl_net:
  - text: "in 4026533109\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 17259.11
  tracked_flows:
  - text: |
      size 0
    uptime: 17259.11
  left_open:
  - text: |
      seconds 3.01
      detached 34 100 100 0
      close_wait 34 100 100 11340
    uptime: 17259.13
