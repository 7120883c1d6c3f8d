host: client-1
taken: '2026-12-29T02:01:23Z'
root: true
root_reason: ''
host_key: ''
probes:
  bonding:
  - text: |
      none
    uptime: 1469.37
  - text: |
      none
    uptime: 1472.34
  ipvs:
  - text: |
      absent
    uptime: 1469.37
  - text: |
      absent
    uptime: 1472.34
  kernel_tables:
  - text: "4026532450 1\n\nmachine \nMemAvailable:   23234360 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 1469.37
  - text: "4026532450 1\n\nmachine \nMemAvailable:   23215780 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 1472.34
  tcp_ext:
  - text: |
      4026532450 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 128 0 0 0 0 0 0 0 0 1 0 1 0 0 25 14 24 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 21 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 171 0 0 0 0 0 0 0 0 0 0 0 0 0 0 299 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 710537 50074 0 0 0 0 0 1059 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 2 64 607 0 0 0 0 0 607 843 0 0 0 0 0 0 0 0 0 843
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 256 2 128 0 1 607 843 0 0 0 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutForwDatagrams Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6OutDatagrams Udp6RcvbufErrors Udp6SndbufErrors Udp6InCsumErrors Udp6MemErrors
      /proc/1/net/snmp6:Six: 53 0 0 0 0 9 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 1469.37
  - text: |
      4026532450 1

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 135 0 0 0 0 0 0 0 0 1 0 1 0 0 25 18 28 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 21 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 205 0 0 0 0 0 0 0 0 0 0 0 0 0 0 340 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 712463 89998 0 0 0 0 0 1096 0 0 0 0
      /proc/1/net/snmp:Ip: 2 64 644 0 0 0 0 0 644 894 0 0 0 0 0 0 0 0 0 894
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 271 2 136 0 1 644 913 0 0 0 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 55 0 0 0 0 9 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 1472.34
  keepalived:
  - text: |
      absent
    uptime: 1469.37
  - text: |
      absent
    uptime: 1472.34
  failing_flows:
  - text: ''
    uptime: 1469.37
  - text: |
      read 1
      uses DC0212C6:18EB
      in 4026532450
      look 1472.42
      listener 0.0.0.0 22
      listener :: 22
      heard 4026532450 refused 6 198.18.2.220 6379 198.18.2.225 - 5
      heard 4026532450 working 6 198.18.2.220 6379 198.18.2.225 - 1
    uptime: 1472.36
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  723679     669    0    0    0     0          0         0    62812     857    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth0/operstate:up
      /sys/class/net/eth0/address:02:6e:64:02:00:e1
      /sys/class/net/lo/flags:0x9
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/lo/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/eth0/mtu:1500
    uptime: 1469.37
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  726263     708    0    0    0     0          0         0   103450     908    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/carrier_changes:0
    uptime: 1472.34
  sockstat:
  - text: "4026532450 1\n\n/proc/1/net/sockstat:sockets: used 8\n/proc/1/net/sockstat:TCP: inuse 2 orphan 602 tw 127 alloc 651 mem 649\n/proc/1/net/sockstat:UDP: inuse 0 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 8\n/proc/meminfo:MemTotal:       24681184 kB\n/proc/meminfo:MemAvailable:   23234360 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\nkernel 7.3.0\npage 3512 878\n"
    uptime: 1469.37
  - text: |
      4026532450 1

      /proc/1/net/sockstat:sockets: used 8
      /proc/1/net/sockstat:TCP: inuse 2 orphan 602 tw 134 alloc 649 mem 649
      /proc/1/net/sockstat:UDP: inuse 0 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 8
    uptime: 1472.34
  tcp_retransmits:
  - text: |+
      4026532450 1

    uptime: 1469.37
  - text: |+
      4026532450 1

    uptime: 1472.34
  udp_sockets:
  - text: |+
      4026532450 1

    uptime: 1469.37
  - text: |+
      4026532450 1

    uptime: 1472.34
  container_engine:
  - text: ''
    uptime: 1469.37
  kube_proxy:
  - text: |
      absent
    uptime: 1469.37
  silent_peers:
  - text: |
      read 1
    uptime: 1469.37
  routes:
  - text: |
      4026532450 1

      /proc/1/net/route:eth0 00000000 020212C6 0003 0 00000000 0
      /proc/1/net/route:Iface
    uptime: 1469.37
  host_addresses:
  - text: |
      4026532450 1

      /proc/1/net/fib_trie:198.18.2.225

      lo 00:00:00:00:00:00
      eth0 02:ce:96:ff:84:a7
    uptime: 1469.37
  identity:
  - text: |
      hostname=client-1
      kernel=7.3.0
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 45084 34948 25517 39818 538 0 289 713 0 0
      cpu1 59701 28127 31028 25509 1166 0 682 696 0 0
      btime 1798508214
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 1469.37
  keepalived_log:
  - text: |
      absent
    uptime: 1469.37
  ports:
  - text: |
      4026532450 1

      range 1 32768 60999 28232 0 1 130
    uptime: 1469.37
  programs:
  - text: "programs 8\nuser 0 root\nuser 900 netdiag\nrun 7 1 141009 146934 20000 0\t\tsh\nrun 2 33 141068 146896 20000 0\t\tsshd\nrun 1 55 146934 146934 20000 0\t\thead\nrun 1 42 146909 146909 20000 0\t\tsudo\nrun 1 41 146908 146908 20000 900\t\tsh\nrun 1 36 141568 141568 8192 0\t0::/../..\tpython3.11\nrun 1 52 146933 146933 20000 0\t\ttimeout\nrun 1 40 146903 146903 20000 900\t\tsshd\n"
    uptime: 1469.37
  route_rules:
  - text: |
      one network
    uptime: 1469.37
  rp_filter:
  - text: |
      in 4026532450
      lo/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      eth0/rp_filter:0
    uptime: 1469.37
  veths:
  - text: |+
      4026532450 1


    uptime: 1469.37
  vhost:
  - text: |
      absent
    uptime: 1469.37
  unix_queues:
  - text: ''
    uptime: 1469.37
  - text: ''
    uptime: 1470.02
  - text: ''
    uptime: 1472.34
  listen_queues:
  - text: |
      in 4026532450
      0      128    0.0.0.0:22 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22    [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 1469.4
  - text: ''
    uptime: 1470.02
  - text: ''
    uptime: 1472.34
  qdisc:
  - text: "in 4026532450\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 1469.43
  - text: |
      in 4026532450
    uptime: 1474.46
  units:
  - text: "way process 47 (sh) S 46 41 41 0 -1 4194624 268 147 0 0 0 1 0 0 39 19 1 0 146925 6873088 1179 18446744073709551615 94648548491264 94648548567993 140727705532720 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94648548597296 94648548602432 94648965636096 140727705538319 140727705538322 140727705538322 140727705538540 0 \nway process 46 (sh) S 43 41 41 0 -1 4194368 576 0 0 0 0 0 0 0 20 0 1 0 146922 6094848 848 18446744073709551615 94648548491264 94648548567993 140727705532720 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94648548597296 94648548602432 94648965636096 140727705538319 140727705538322 140727705538322 140727705538540 0 \nway process 43 (sh) S 42 41 41 0 -1 4194304 1958 110 0 0 2 0 0 0 20 0 1 0 146911 3432448 591 18446744073709551615 94648548491264 94648548567993 140727705532720 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94648548597296 94648548602432 94648965636096 140727705538319 140727705538322 140727705538322 140727705538540 0 \nway process 42 (sudo) S 41 41 41 0 -1 4194560 251 0 0 0 0 0 0 0 20 0 1 0 146909 7028736 1064 18446744073709551615 93900459638784 93900459823761 140731544326992 0 0 0 0 0 134969863 1 0 0 17 1 0 0 0 0 0 93900459887376 93900459897592 93900573024256 140731544334076 140731544334087 140731544334087 140731544334314 0 \nway process 41 (sh) S 40 41 41 0 -1 4194560 197 0 0 0 0 0 0 0 20 0 1 0 146908 2654208 403 18446744073709551615 94604188557312 94604188634041 140726190074656 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94604188663344 94604188668480 94604874575872 140726190075662 140726190075679 140726190075679 140726190075888 0 \nway process 40 (sshd) S 38 38 38 0 -1 4194624 1464 0 0 0 1 0 0 0 20 0 1 0 146903 18026496 1601 18446744073709551615 94006077366272 94006078210957 140728274170256 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 94006078564208 94006078580368 94006392975360 140728274173771 140728274173795 140728274173795 140728274173929 0 \nway process 38 (sshd) S 33 38 38 0 -1 4194560 639 289 0 0 1 0 0 0 20 0 1 0 146896 17072128 2516 18446744073709551615 94006077366272 94006078210957 140728274170256 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94006078564208 94006078580368 94006392975360 140728274173771 140728274173795 140728274173795 140728274173929 0 \nway process 33 (sshd) S 1 0 0 0 -1 4194560 561 546 0 0 0 0 0 0 20 0 1 0 141068 15826944 2209 18446744073709551615 93830040031232 93830040875917 140724265252720 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 93830041229168 93830041245328 93830748811264 140724265254734 140724265254755 140724265254755 140724265254889 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 229 2628 0 0 0 0 2 0 20 0 1 0 141009 2654208 349 18446744073709551615 94387126362112 94387126438841 140736575401920 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94387126468144 94387126473280 94387694546944 140736575409986 140736575410026 140736575410026 140736575410160 0 \nway connection 198.18.2.1 43558 198.18.2.225 22\nway netns 4026532450\nmanager sysv\n---\nway route 198.18.2.1 from 198.18.2.225 dev eth0 uid 0 \\    cache \n"
    uptime: 1469.44
  netns:
  - text: "total 1 own 4026532450 \nunread \n4026532450 1 18\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 229 2628 0 0 0 0 2 0 20 0 1 0 141009 2654208 349 18446744073709551615 94387126362112 94387126438841 140736575401920 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94387126468144 94387126473280 94387694546944 140736575409986 140736575410026 140736575410026 140736575410160 0\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 229 2628 0 0 0 0 2 0 20 0 1 0 141009 2654208 349 18446744073709551615 94387126362112 94387126438841 140736575401920 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94387126468144 94387126473280 94387694546944 140736575409986 140736575410026 140736575410026 140736575410160 0\n/proc/self/status:CapEff:\t000001fff4bcffff\n\n\n"
    uptime: 1469.47
  socket_fds:
  - text: "unwalked 15\ndetached 0\ntuns 0\nlost 0\ntotal 3\nholds 38 unread=3\n\n/proc/38/stat:38 (sshd) S 33 38 38 0 -1 4194560 639 289 0 0 1 0 0 0 20 0 1 0 146896 17072128 2516 18446744073709551615 94006077366272 94006078210957 140728274170256 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94006078564208 94006078580368 94006392975360 140728274173771 140728274173795 140728274173795 140728274173929 0\n/proc/38/limits:Max open files            20000                20000                files     \n/proc/38/cgroup:9:name=systemd:/\n/proc/38/cgroup:8:pids:/\n/proc/38/cgroup:4:memory:/\n/proc/38/cgroup:3:cpuset:/\n/proc/38/cgroup:2:cpuacct:/\n/proc/38/cgroup:1:cpu:/\n/proc/38/cgroup:0::/\n\ndr-x------ 2 0 0 6 Dec 29 02:01 /proc/38/fd\nlrwxrwxrwx 1 0 0 0 Dec 29 02:01 /proc/38/ns/net -> net:[4026532450]\n"
    uptime: 1469.48
  acceptors:
  - text: |
      none
    uptime: 1469.51
  addresses:
  - text: |
      4026532450 1

      /proc/1/net/if_inet6:

      via eth0 020212C6 02:ce:96:ff:84:a7
      198.18.2.221     0x1         0x2         02:9b:3d:5e:68:91     *        eth0
      198.18.2.220     0x1         0x2         02:9b:3d:5e:68:91     *        eth0
      198.18.2.1       0x1         0x2         02:9b:3c:31:7b:70     *        eth0

      2: eth0    inet 198.18.2.225/24 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 1469.52
  clock:
  - text: |
      now 1798509683
      clocksource tsc
      daemon none
    uptime: 1469.53
  container_runtime:
  - text: |
      client curl
    uptime: 1469.53
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 1469.58
  expected_paths:
  - text: |
      unasked
    uptime: 1469.59
  flow_arp:
  - text: |
      unasked
    uptime: 1469.59
  flow_attempts:
  - text: |
      unasked
    uptime: 1469.59
  flow_capture:
  - text: |
      unasked
    uptime: 1469.6
  flow_config:
  - text: |
      unasked
    uptime: 1469.6
  flow_counters:
  - text: |
      unasked
    uptime: 1469.6
  flow_dns:
  - text: |
      unasked
    uptime: 1469.61
  flow_filter:
  - text: |
      unasked
    uptime: 1469.61
  flow_request:
  - text: |
      unasked
    uptime: 1469.61
  flow_route:
  - text: |
      unasked
    uptime: 1469.61
  flow_routing:
  - text: |
      unasked
    uptime: 1469.61
  flow_seen:
  - text: |
      unasked
    uptime: 1469.62
  http:
  - text: |
      unasked
    uptime: 1469.62
  kernel_log:
  - text: |
      dmesg [    0.000000]
      84 741.950849 1410.637598 port225: entered promiscuous mode
    uptime: 1469.62
  kernel_modules:
  - text: |
      vhost_net disabled
      br_netfilter disabled
      tcp_bbr disabled
      sch_fq disabled
      8021q disabled
      bonding disabled
    uptime: 1469.65
  logins:
  - text: "route 198.18.2.225 198.18.2.1 eth0 \n"
    uptime: 1469.68
  net_config:
  - text: "= in 4026532450\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if13: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:ce:96:ff:84:a7 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.225/24 scope global eth0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.18.2.2 dev eth0 table main proto boot scope global \nunicast 198.18.2.0/24 dev eth0 table main proto kernel scope link src 198.18.2.225 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.2.225 dev eth0 table local proto kernel scope host src 198.18.2.225 \nbroadcast 198.18.2.255 dev eth0 table local proto kernel scope link src 198.18.2.225 \ncomplete\n= ipv6 unused\n::1/128\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\nipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\n\
      ipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:0\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/lo/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n"
    uptime: 1469.83
  net_config_full:
  - text: "= in 4026532450\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if13: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:ce:96:ff:84:a7 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.225/24 scope global eth0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.18.2.2 dev eth0 table main proto boot scope global \nunicast 198.18.2.0/24 dev eth0 table main proto kernel scope link src 198.18.2.225 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.2.225 dev eth0 table local proto kernel scope host src 198.18.2.225 \nbroadcast 198.18.2.255 dev eth0 table local proto kernel scope link src 198.18.2.225 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::ce:96ff:feff:84a7/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::ce:96ff:feff:84a7 dev eth0 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\nipv4/tcp_max_tw_buckets:131072\n\
      ipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:0\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/lo/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n= offload\nFeatures for eth0:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: off\n\
      large-receive-offload: off [fixed]\nFeatures for lo:\nrx-checksumming: on [fixed]\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\n"
    uptime: 1469.9
  resolver:
  - text: |
      conf
      ---
    uptime: 1469.95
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
    uptime: 1469.96
  sysctl_keys:
  - text: ''
    uptime: 1470.01
  unit_details:
  - text: ''
    uptime: 1470.01
  certificates:
  - text: |
      now 1798509686
    uptime: 1472.34
  sysctl_net:
  - text: "in 4026532450\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:0\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 1472.34
  packet_filter:
  - text: |
      lost 0 0
      ever 0
    uptime: 1472.34
  forwarding:
  - text: |+
      4026532450 1

    uptime: 1472.34
  next_hops:
  - text: |+
      4026532450 1

    uptime: 1472.34
  nics:
  - text: ''
    uptime: 1472.34
  tracked_flows:
  - text: |
      size 0
    uptime: 1472.34
  container_network:
  - text: |
      none
    uptime: 1472.36
  left_open:
  - text: |
      none
    uptime: 1474.46
  checks:
  - text: |
      error /etc/netdiag/runbooks does not exist
    uptime: 1474.49
  scripts:
  - text: |
      error /etc/netdiag/runbooks does not exist
    uptime: 1474.5
