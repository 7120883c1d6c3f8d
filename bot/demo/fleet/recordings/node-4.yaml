host: recorded-node-4
taken: '2026-12-25T20:44:25Z'
root: true
root_reason: ''
host_key: ''
probes:
  bonding:
  - text: |
      none
    uptime: 874.82
  - text: |
      none
    uptime: 877.76
  ipvs:
  - text: |
      absent
    uptime: 874.82
  - text: |
      absent
    uptime: 877.76
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  361841    1916    0    0    0     0          0         0    70990     958    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth0/operstate:up
      /sys/class/net/eth0/address:02:6e:64:02:00:0e
      /sys/class/net/lo/flags:0x9
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/lo/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/eth0/mtu:1500
    uptime: 874.82
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  362517    1926    0    0    0     0          0         0    92092     965    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/carrier_changes:0
    uptime: 877.76
  keepalived:
  - text: |
      absent
    uptime: 874.82
  - text: |
      absent
    uptime: 877.76
  kernel_tables:
  - text: "4026535362 1\n\nmachine \nMemAvailable:   22866892 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 874.82
  - text: "4026535362 1\n\nmachine \nMemAvailable:   22784188 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 877.76
  tcp_ext:
  - text: |
      4026535362 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 307 0 0 0 0 5 618 9 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 4 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 17 0 0 0 0 0 0 0 0 0 0 0 0 0 0 17 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 332329 56978 0 0 0 0 0 2022 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 2 64 1872 0 0 0 0 0 1872 948 0 0 0 0 0 0 0 0 0 948
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 616 0 307 308 1872 948 0 0 0 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6RcvbufErrors Udp6SndbufErrors
      /proc/1/net/snmp6:Six: 37 0 0 0 8 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 874.82
  - text: |
      4026535362 1

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 308 0 0 0 0 5 624 9 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 4 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 32 0 0 0 0 0 0 0 0 0 0 0 0 0 0 32 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 332865 77982 0 0 0 0 0 2032 0 0 0 0
      /proc/1/net/snmp:Ip: 2 64 1882 0 0 0 0 0 1882 955 0 0 0 0 0 0 0 0 0 955
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 618 0 308 309 1882 966 0 0 0 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 37 0 0 0 8 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 877.76
  sockstat:
  - text: "4026535362 1\n\n/proc/1/net/sockstat:sockets: used 623\n/proc/1/net/sockstat:TCP: inuse 310 orphan 0 tw 0 alloc 3184 mem 915\n/proc/1/net/sockstat:UDP: inuse 0 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 316\n/proc/meminfo:MemTotal:       24681188 kB\n/proc/meminfo:MemAvailable:   22866892 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\nkernel 7.3.0\npage 3608 902\n"
    uptime: 874.82
  - text: |
      4026535362 1

      /proc/1/net/sockstat:sockets: used 625
      /proc/1/net/sockstat:TCP: inuse 311 orphan 0 tw 0 alloc 3107 mem 659
      /proc/1/net/sockstat:UDP: inuse 0 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 317
    uptime: 877.76
  tcp_retransmits:
  - text: |+
      4026535362 1

    uptime: 874.82
  - text: |+
      4026535362 1

    uptime: 877.76
  udp_sockets:
  - text: |+
      4026535362 1

    uptime: 874.82
  - text: |+
      4026535362 1

    uptime: 877.76
  routes:
  - text: |
      4026535362 1

      /proc/1/net/route:eth0 00000000 020212C6 0003 0 00000000 0
      /proc/1/net/route:Iface
    uptime: 874.82
  host_addresses:
  - text: |
      4026535362 1

      /proc/1/net/fib_trie:198.18.2.14

      lo 00:00:00:00:00:00
      eth0 02:67:3f:22:df:0c
    uptime: 874.82
  identity:
  - text: |
      hostname=recorded-node-4
      kernel=7.3.0
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 19477 6182 15437 45711 482 0 197 345 0 0
      cpu1 26792 9650 15017 34283 1041 0 657 306 0 0
      btime 1798230591
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 874.82
  keepalived_log:
  - text: |
      absent
    uptime: 874.82
  ports:
  - text: |
      4026535362 1

      range 1 32768 60999 28232 2 1 311
    uptime: 874.82
  programs:
  - text: "programs 8\nuser 0 root\nuser 900 netdiag\nrun 1 39 87446 87446 20000 900\t\tsshd\nrun 7 1 85991 87466 20000 0\t\tsh\nrun 1 34 86056 86056 1024 0\t\tlegacy-api\nrun 2 35 86059 87439 20000 0\t\tsshd\nrun 1 41 87451 87451 20000 0\t\tsudo\nrun 1 52 87463 87463 20000 0\t\thead\nrun 1 50 87460 87460 20000 0\t\ttimeout\nrun 1 40 87451 87451 20000 900\t\tsh\n"
    uptime: 874.82
  route_rules:
  - text: |
      one network
    uptime: 874.82
  rp_filter:
  - text: |
      in 4026535362
      lo/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      eth0/rp_filter:0
    uptime: 874.82
  silent_peers:
  - text: |
      read 1
    uptime: 874.82
  veths:
  - text: |+
      4026535362 1


    uptime: 874.82
  vhost:
  - text: |
      absent
    uptime: 874.82
  listen_queues:
  - text: |
      in 4026535362
      0      128    0.0.0.0:22   0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128    0.0.0.0:9000 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22      [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 874.9
  - text: ''
    uptime: 875.31
  - text: ''
    uptime: 877.76
  qdisc:
  - text: "in 4026535362\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 874.93
  - text: "in 4026535362\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 878.19
  units:
  - text: "way process 46 (sh) S 45 40 40 0 -1 4194624 123 59 0 0 0 0 0 0 39 19 1 0 87457 4001792 560 18446744073709551615 94034575015936 94034575092665 140724976001488 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94034575121968 94034575127104 94034923786240 140724976004879 140724976004882 140724976004882 140724976005100 0 \nway process 45 (sh) S 42 40 40 0 -1 4194368 213 0 0 0 0 0 0 0 20 0 1 0 87456 3772416 416 18446744073709551615 94034575015936 94034575092665 140724976001488 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94034575121968 94034575127104 94034923786240 140724976004879 140724976004882 140724976004882 140724976005100 0 \nway process 42 (sh) S 41 40 40 0 -1 4194304 315 104 0 0 0 0 0 0 20 0 1 0 87454 3129344 537 18446744073709551615 94034575015936 94034575092665 140724976001488 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94034575121968 94034575127104 94034923786240 140724976004879 140724976004882 140724976004882 140724976005100 0 \nway process 41 (sudo) S 40 40 40 0 -1 4194560 252 0 0 0 0 0 0 0 20 0 1 0 87451 7028736 1061 18446744073709551615 94841409200128 94841409385105 140728696369664 0 0 0 0 0 134969863 1 0 0 17 0 0 0 0 0 0 94841409448720 94841409458936 94841577525248 140728696377085 140728696377096 140728696377096 140728696377322 0 \nway process 40 (sh) S 39 40 40 0 -1 4194560 200 0 0 0 0 0 0 0 20 0 1 0 87451 2654208 401 18446744073709551615 94676115886080 94676115962809 140733669899680 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94676115992112 94676115997248 94677153492992 140733669904143 140733669904160 140733669904160 140733669904368 0 \nway process 39 (sshd) S 37 37 37 0 -1 4194624 437 0 0 0 0 0 0 0 20 0 1 0 87446 17735680 1531 18446744073709551615 94314457100288 94314457944973 140733608735088 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 94314458298224 94314458314384 94315444789248 140733608738637 140733608738661 140733608738661 140733608738793 0 \nway process 37 (sshd) S 35 37 37 0 -1 4194560 643 290 0 0 1 0 0 0 20 0 1 0 87439 17072128 2514 18446744073709551615 94314457100288 94314457944973 140733608735088 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94314458298224 94314458314384 94315444789248 140733608738637 140733608738661 140733608738661 140733608738793 0 \nway process 35 (sshd) S 1 0 0 0 -1 4194560 559 546 0 0 0 0 0 0 20 0 1 0 86059 15826944 2286 18446744073709551615 94463336972288 94463337816973 140729654983712 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94463338170224 94463338186384 94463641071616 140729654988624 140729654988645 140729654988645 140729654988777 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 231 2737 0 0 0 0 3 0 20 0 1 0 85991 2654208 390 18446744073709551615 94119624904704 94119624981433 140731252043728 0 0 0 0 3 65536 1 0 0 17 0 0 0 0 0 0 94119625010736 94119625015872 94120691183616 140731252047684 140731252047724 140731252047724 140731252047856 0 \nway connection 198.18.2.1 48110 198.18.2.14 22\nway netns 4026535362\nmanager sysv\nlegacy-api 34\n---\n1 0 85991\n34 1 86056\n35 1 86059\n37 35 87439\n39 37 87446\n40 39 87451\n41 40 87451\n42 41 87454\n45 42 87456\n46 45 87457\n48 46 87460\n50 48 87460\n51 48 87460\n52 51 87463\n53 50 87466\n71 53 87495\n72 71 87495\n73 71 87495\nway route 198.18.2.1 from 198.18.2.14 dev eth0 uid 0 \\    cache \n"
    uptime: 874.95
  netns:
  - text: "total 1 own 4026535362 \nunread \n4026535362 1 18\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 231 2737 0 0 0 0 3 0 20 0 1 0 85991 2654208 390 18446744073709551615 94119624904704 94119624981433 140731252043728 0 0 0 0 3 65536 1 0 0 17 0 0 0 0 0 0 94119625010736 94119625015872 94120691183616 140731252047684 140731252047724 140731252047724 140731252047856 0\n/proc/1/cgroup:9:name=systemd:/\n/proc/1/cgroup:8:pids:/\n/proc/1/cgroup:7:blkio:/\n/proc/1/cgroup:6:freezer:/\n/proc/1/cgroup:5:devices:/\n/proc/1/cgroup:4:memory:/\n/proc/1/cgroup:3:cpuset:/\n/proc/1/cgroup:2:cpuacct:/\n/proc/1/cgroup:1:cpu:/\n/proc/1/cgroup:0::/\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 231 2737 0 0 0 0 3 0 20 0 1 0 85991 2654208 390 18446744073709551615 94119624904704 94119624981433 140731252043728 0 0 0 0 3 65536 1 0 0 17 0 0 0 0 0 0 94119625010736 94119625015872 94120691183616 140731252047684 140731252047724 140731252047724 140731252047856 0\n/proc/self/status:CapEff:\t000001fff4bcffff\n\n\n"
    uptime: 874.99
  socket_fds:
  - text: "unwalked 0\nspare 2873\nended 4026535362 308 307\ndetached 307\ntuns 0\nlost 0\ntotal 624\nowner 528194 35\nowner 528193 35\nowner 528174 34\nholds 34 close_wait_port=9000 listen=1 close_wait=307 detached=307\nholds 35 listen=2\nholds 41 netlink=1\nholds 39 unix=2 established=1\nholds 37 established=1 unix=2\napart 34 529504 529510 529516 529521 529527 529533 529538 529542 529548 529553 529564 529568 529577 529581 529586 529657 529661 529667 529672 529746 529810 529860 529988 529992 529998 530009 530014 530020 530120 530126 530135 530138 530154 530158 530170 530177 530186 530192 530196 530201 530205 530210 530214 530220 530227 530235 530279 530282 531527 531561 531605 531651 531664 531729 531734 531857 531862 531866 531870 531915 531920 531924 531929 531933 531937 531940 531944 531948 531954 531998 532002 532006 532011 532016 532078 532125 532129 532132 532179 532182 532187 532192 532195 532200 532203 532208 532212 532217 532220 532225 532271 532274 532279 532284 532288 532292 532334 532338 532343 532347\n\n/proc/34/stat:34 (legacy-api) S 1 34 34 0 -1 4194560 1195 0 0 0 3 1 0 0 20 0 1 0 86056 14147584 2418 18446744073709551615 4321280 7148169 140730512614768 0 0 0 0 16781319 16384 1 0 0 17 0 0 0 0 0 0 9723336 11027064 738639872 140730512617258 140730512617343 140730512617343 140730512617444 0\n/proc/34/limits:Max open files            1024                 20000                files     \n/proc/34/cgroup:9:name=systemd:/\n/proc/34/cgroup:8:pids:/\n/proc/34/cgroup:4:memory:/\n/proc/34/cgroup:3:cpuset:/\n/proc/34/cgroup:2:cpuacct:/\n/proc/34/cgroup:1:cpu:/\n/proc/34/cgroup:0::/\n/proc/35/stat:35 (sshd) S 1 0 0 0 -1 4194560 559 546 0 0 0 0 0 0 20 0 1 0 86059 15826944 2286 18446744073709551615 94463336972288 94463337816973 140729654983712 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94463338170224 94463338186384 94463641071616 140729654988624 140729654988645 140729654988645 140729654988777 0\n/proc/35/limits:Max open files            20000                20000                files     \n/proc/35/cgroup:9:name=systemd:/\n/proc/35/cgroup:8:pids:/\n/proc/35/cgroup:4:memory:/\n/proc/35/cgroup:3:cpuset:/\n/proc/35/cgroup:2:cpuacct:/\n/proc/35/cgroup:1:cpu:/\n/proc/35/cgroup:0::/\n/proc/41/stat:41 (sudo) S 40 40 40 0 -1 4194560 252 0 0 0 0 0 0 0 20 0 1 0 87451 7028736 1061 18446744073709551615 94841409200128 94841409385105 140728696369664 0 0 0 0 0 134969863 1 0 0 17 0 0 0 0 0 0 94841409448720 94841409458936 94841577525248 140728696377085 140728696377096 140728696377096 140728696377322 0\n/proc/41/limits:Max open files            20000                20000                files     \n/proc/41/cgroup:9:name=systemd:/\n/proc/41/cgroup:8:pids:/\n/proc/41/cgroup:4:memory:/\n/proc/41/cgroup:3:cpuset:/\n/proc/41/cgroup:2:cpuacct:/\n/proc/41/cgroup:1:cpu:/\n/proc/41/cgroup:0::/\n/proc/39/stat:39 (sshd) S 37 37 37 0 -1 4194624 440 0 0 0 0 0 0 0 20 0 1 0 87446 17735680 1531 18446744073709551615 94314457100288 94314457944973 140733608735088 0 0 0 0 4096 65536 1 0 0 17 1 0 0 0 0 0 94314458298224 94314458314384 94315444789248 140733608738637 140733608738661 140733608738661 140733608738793 0\n/proc/39/limits:Max open files            20000                20000                files     \n/proc/39/cgroup:9:name=systemd:/\n/proc/39/cgroup:8:pids:/\n/proc/39/cgroup:4:memory:/\n/proc/39/cgroup:3:cpuset:/\n/proc/39/cgroup:2:cpuacct:/\n/proc/39/cgroup:1:cpu:/\n/proc/39/cgroup:0::/\n/proc/37/stat:37 (sshd) S 35 37 37 0 -1 4194560 643 290 0 0 1 0 0 0 20 0 1 0 87439 17072128 2514 18446744073709551615 94314457100288 94314457944973 140733608735088 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94314458298224 94314458314384 94315444789248 140733608738637 140733608738661 140733608738661 140733608738793 0\n/proc/37/limits:Max open files            20000                20000                files     \n/proc/37/cgroup:9:name=systemd:/\n/proc/37/cgroup:8:pids:/\n/proc/37/cgroup:4:memory:/\n/proc/37/cgroup:3:cpuset:/\n/proc/37/cgroup:2:cpuacct:/\n/proc/37/cgroup:1:cpu:/\n/proc/37/cgroup:0::/\n\ndr-x------ 2 0 0 620 Dec 25 20:44 /proc/34/fd\nlrwxrwxrwx 1 0 0   0 Dec\
      \ 25 20:44 /proc/34/ns/net -> net:[4026535362]\ndr-x------ 2 0 0   5 Dec 25 20:44 /proc/35/fd\nlrwxrwxrwx 1 0 0   0 Dec 25 20:44 /proc/35/ns/net -> net:[4026535362]\ndr-x------ 2 0 0   6 Dec 25 20:44 /proc/37/fd\nlrwxrwxrwx 1 0 0   0 Dec 25 20:44 /proc/37/ns/net -> net:[4026535362]\ndr-x------ 2 0 0   9 Dec 25 20:44 /proc/39/fd\nlrwxrwxrwx 1 0 0   0 Dec 25 20:44 /proc/39/ns/net -> net:[4026535362]\ndr-x------ 2 0 0   7 Dec 25 20:44 /proc/41/fd\nlrwxrwxrwx 1 0 0   0 Dec 25 20:44 /proc/41/ns/net -> net:[4026535362]\n"
    uptime: 875.0
  acceptors:
  - text: |
      none
    uptime: 875.24
  addresses:
  - text: |
      4026535362 1

      /proc/1/net/if_inet6:

      via eth0 020212C6 02:67:3f:22:df:0c
      198.18.2.1       0x1         0x2         02:bf:e5:7d:1a:b0     *        eth0
      198.18.2.2       0x1         0x2         02:c4:44:8b:94:50     *        eth0

      2: eth0    inet 198.18.2.14/24 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 875.24
  clock:
  - text: |
      now 1798231466
      clocksource tsc
      daemon none
    uptime: 875.26
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 875.27
  expected_paths:
  - text: |
      unasked
    uptime: 875.27
  flow_attempts:
  - text: |
      unasked
    uptime: 875.27
  flow_capture:
  - text: |
      unasked
    uptime: 875.27
  flow_filter:
  - text: |
      unasked
    uptime: 875.27
  flow_route:
  - text: |
      unasked
    uptime: 875.27
  flow_seen:
  - text: |
      unasked
    uptime: 875.28
  kernel_log:
  - text: |
      dmesg [    0.000000] Linux version 7.3.0-fc-v793 (builder@localhost) (clang version 23.1.0, LLD 23.1.0) #1 SMP PREEMPT_DYNAMIC Tue Jan  1 00:00:00 UTC 1980
      60 440.313005 860.385341 port14: entered promiscuous mode
    uptime: 875.28
  resolver:
  - text: |
      conf
      ---
    uptime: 875.3
  certificates:
  - text: |
      now 1798231468
    uptime: 877.76
  forwarding:
  - text: |+
      4026535362 1

    uptime: 877.76
  next_hops:
  - text: |+
      4026535362 1

    uptime: 877.76
  nics:
  - text: ''
    uptime: 877.76
  packet_filter:
  - text: |
      lost 0 0
    uptime: 877.76
  sysctl_net:
  - text: "in 4026535362\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 877.76
  tracked_flows:
  - text: |
      size 0
    uptime: 877.76
  left_open:
  - text: |
      seconds 3.02
      detached 34 100 100 0
      close_wait 34 100 100 14120
    uptime: 877.8
