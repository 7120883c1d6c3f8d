host: web-3
taken: '2026-12-29T02:01:19Z'
root: true
root_reason: ''
host_key: ''
probes:
  bonding:
  - text: |
      none
    uptime: 1465.84
  - text: |
      none
    uptime: 1468.83
  ipvs:
  - text: |
      absent
    uptime: 1465.84
  - text: |
      absent
    uptime: 1468.83
  kernel_tables:
  - text: "4026532382 1\n\nmachine \nMemAvailable:   23124580 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 1465.84
  - text: "4026532382 1\n\nmachine \nMemAvailable:   23234532 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 1468.83
  tcp_ext:
  - text: |
      4026532382 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 20 4 19 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 16 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 34 0 0 0 0 0 0 0 0 0 0 0 0 0 0 34 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 683627 8236 0 0 0 0 0 537 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 2 64 84 0 0 0 0 0 84 72 0 0 0 0 0 0 0 0 0 72
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 75 63 0 0 0 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 9 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutForwDatagrams Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6OutDatagrams Udp6RcvbufErrors Udp6SndbufErrors Udp6InCsumErrors Udp6MemErrors
      /proc/1/net/snmp6:Six: 107 0 0 0 0 27 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 1465.84
  - text: |
      4026532382 1

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 20 8 25 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 16 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 67 0 0 0 0 0 0 0 0 0 0 0 0 0 0 67 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 684147 54172 0 0 0 0 0 547 0 0 0 0
      /proc/1/net/snmp:Ip: 2 64 94 0 0 0 0 0 94 82 0 0 0 0 0 0 0 0 0 82
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 85 96 0 0 0 0
      /proc/1/net/snmp:Udp: 9 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 107 0 0 0 0 27 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 1468.83
  keepalived:
  - text: |
      absent
    uptime: 1465.84
  - text: |
      absent
    uptime: 1468.83
  failing_flows:
  - text: ''
    uptime: 1465.84
  - text: |
      read 1
      idle
    uptime: 1468.83
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  688145     134    0    0    0     0          0         0     8836      73    0    0    0     0       0          0
      /proc/net/dev:  eth1:    5016      59    0    0    0     0          0         0     2154      24    0    0    0     0       0          0
      /proc/net/dev:   vx0:     600       9    0    0    0     0          0         0      600       9    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/eth1/carrier:1
      /sys/class/net/eth1/carrier_changes:2
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth1/address:02:6e:64:02:01:e0
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth1/operstate:up
      /sys/class/net/eth0/operstate:up
      /sys/class/net/eth1/mtu:1500
      /sys/class/net/eth0/address:02:6e:64:02:00:e0
      /sys/class/net/vx0/uevent:DEVTYPE=vxlan
      /sys/class/net/vx0/uevent:INTERFACE=vx0
      /sys/class/net/vx0/uevent:IFINDEX=4
      /sys/class/net/eth1/tx_queue_len:1000
      /sys/class/net/lo/flags:0x9
      /sys/class/net/vx0/carrier_changes:0
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth1/uevent:INTERFACE=eth1
      /sys/class/net/eth1/uevent:IFINDEX=3
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/vx0/address:ce:97:4d:34:02:6e
      /sys/class/net/vx0/mtu:1450
      /sys/class/net/eth1/flags:0x1003
      /sys/class/net/lo/carrier:1
      /sys/class/net/vx0/flags:0x1003
      /sys/class/net/vx0/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/vx0/tx_queue_len:1000
      /sys/class/net/vx0/operstate:unknown
      /sys/class/net/eth0/mtu:1500
    uptime: 1465.84
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  688805     144    0    0    0     0          0         0    54912      83    0    0    0     0       0          0
      /proc/net/dev:  eth1:    5016      59    0    0    0     0          0         0     2154      24    0    0    0     0       0          0
      /proc/net/dev:   vx0:     600       9    0    0    0     0          0         0      600       9    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/eth1/carrier_changes:2
      /sys/class/net/vx0/carrier_changes:0
    uptime: 1468.83
  sockstat:
  - text: "4026532382 1\n\n/proc/1/net/sockstat:sockets: used 9\n/proc/1/net/sockstat:TCP: inuse 3 orphan 602 tw 0 alloc 648 mem 649\n/proc/1/net/sockstat:UDP: inuse 1 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 10\n/proc/meminfo:MemTotal:       24681184 kB\n/proc/meminfo:MemAvailable:   23124580 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\nkernel 7.3.0\npage 3512 878\n"
    uptime: 1465.84
  - text: |
      4026532382 1

      /proc/1/net/sockstat:sockets: used 9
      /proc/1/net/sockstat:TCP: inuse 3 orphan 602 tw 0 alloc 649 mem 649
      /proc/1/net/sockstat:UDP: inuse 1 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 10
    uptime: 1468.83
  tcp_retransmits:
  - text: |+
      4026532382 1

    uptime: 1465.84
  - text: |+
      4026532382 1

    uptime: 1468.83
  udp_sockets:
  - text: |+
      4026532382 1

    uptime: 1465.84
  - text: |+
      4026532382 1

    uptime: 1468.83
  container_engine:
  - text: ''
    uptime: 1465.84
  kube_proxy:
  - text: |
      absent
    uptime: 1465.84
  silent_peers:
  - text: |
      read 1
    uptime: 1465.84
  routes:
  - text: |
      4026532382 1

      /proc/1/net/route:eth0 00000000 020212C6 0003 0 00000000 0
      /proc/1/net/route:vx0
      /proc/1/net/route:eth1
      /proc/1/net/route:Iface
    uptime: 1465.84
  host_addresses:
  - text: |
      4026532382 1

      /proc/1/net/fib_trie:10.175.97.4
      /proc/1/net/fib_trie:198.18.2.224
      /proc/1/net/fib_trie:198.19.2.224

      lo 00:00:00:00:00:00
      eth1 02:2f:9a:40:a6:5d
      eth0 02:29:1f:b7:77:c9
      vx0 02:5e:5b:9a:8c:47
    uptime: 1465.84
  identity:
  - text: |
      hostname=web-3
      kernel=7.3.0
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 45074 34628 25496 39817 538 0 288 713 0 0
      cpu1 59645 28008 30855 25505 1166 0 682 695 0 0
      btime 1798508214
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 1465.84
  keepalived_log:
  - text: |
      absent
    uptime: 1465.84
  ports:
  - text: |+
      4026532382 1

    uptime: 1465.84
  programs:
  - text: "programs 8\nuser 0 root\nuser 900 netdiag\nrun 1 54 146582 146582 20000 0\t\thead\nrun 1 39 146555 146555 20000 900\t\tsshd\nrun 7 1 141009 146581 20000 0\t\tsh\nrun 1 34 141069 141069 4096 0\t\tapi\nrun 2 35 141072 146547 20000 0\t\tsshd\nrun 1 51 146581 146581 20000 0\t\ttimeout\nrun 1 41 146560 146560 20000 0\t\tsudo\nrun 1 40 146559 146559 20000 900\t\tsh\n"
    uptime: 1465.84
  rp_filter:
  - text: |
      in 4026532382
      lo/rp_filter:0
      vx0/rp_filter:2
      all/rp_filter:0
      default/rp_filter:0
      eth1/rp_filter:0
      eth0/rp_filter:0
    uptime: 1465.84
  veths:
  - text: |+
      4026532382 1


    uptime: 1465.84
  vhost:
  - text: |
      absent
    uptime: 1465.84
  unix_queues:
  - text: ''
    uptime: 1465.84
  - text: ''
    uptime: 1466.34
  - text: ''
    uptime: 1468.83
  listen_queues:
  - text: |
      in 4026532382
      0      128    0.0.0.0:22 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      511    0.0.0.0:80 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22    [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 1465.86
  - text: ''
    uptime: 1466.34
  - text: ''
    uptime: 1468.83
  qdisc:
  - text: "in 4026532382\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth1 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev vx0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 1465.88
  - text: |
      in 4026532382
    uptime: 1468.84
  units:
  - text: "way process 46 (sh) S 45 40 40 0 -1 4194624 268 146 0 0 0 0 0 0 39 19 1 0 146573 6873088 1135 18446744073709551615 94875139129344 94875139206073 140722704911504 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94875139235376 94875139240512 94875219161088 140722704916239 140722704916242 140722704916242 140722704916460 0 \nway process 45 (sh) S 42 40 40 0 -1 4194368 575 0 0 0 0 0 0 0 20 0 1 0 146571 6094848 880 18446744073709551615 94875139129344 94875139206073 140722704911504 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94875139235376 94875139240512 94875219161088 140722704916239 140722704916242 140722704916242 140722704916460 0 \nway process 42 (sh) S 41 40 40 0 -1 4194304 1958 107 0 0 1 0 0 0 20 0 1 0 146561 3432448 610 18446744073709551615 94875139129344 94875139206073 140722704911504 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94875139235376 94875139240512 94875219161088 140722704916239 140722704916242 140722704916242 140722704916460 0 \nway process 41 (sudo) S 40 40 40 0 -1 4194560 258 0 0 0 0 0 0 0 20 0 1 0 146560 7028736 1052 18446744073709551615 94765213466624 94765213651601 140730022363200 0 0 0 0 0 134969863 1 0 0 17 1 0 0 0 0 0 94765213715216 94765213725432 94766250688512 140730022366972 140730022366983 140730022366983 140730022367210 0 \nway process 40 (sh) S 39 40 40 0 -1 4194560 195 0 0 0 0 0 0 0 20 0 1 0 146559 2654208 362 18446744073709551615 94891244998656 94891245075385 140723382165136 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94891245104688 94891245109824 94891675557888 140723382173454 140723382173471 140723382173471 140723382173680 0 \nway process 39 (sshd) R 37 37 37 0 -1 4194624 1531 0 0 0 0 0 0 0 20 0 1 0 146555 18055168 1614 18446744073709551615 94744850386944 94744851231629 140733416761312 0 0 0 0 4096 65536 0 0 0 17 0 0 0 0 0 0 94744851584880 94744851601040 94745017315328 140733416763214 140733416763238 140733416763238 140733416763369 0 \nway process 37 (sshd) S 35 37 37 0 -1 4194560 648 292 0 0 1 0 0 0 20 0 1 0 146547 17072128 2500 18446744073709551615 94744850386944 94744851231629 140733416761312 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94744851584880 94744851601040 94745017315328 140733416763214 140733416763238 140733416763238 140733416763369 0 \nway process 35 (sshd) S 1 0 0 0 -1 4194560 564 548 0 0 0 0 0 0 20 0 1 0 141072 15826944 2279 18446744073709551615 94183751081984 94183751926669 140729424203920 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94183752279920 94183752296080 94183876481024 140729424211793 140729424211814 140729424211814 140729424211945 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 224 2717 0 0 0 0 3 0 20 0 1 0 141009 2654208 364 18446744073709551615 94164769386496 94164769463225 140735100814976 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94164769492528 94164769497664 94165485359104 140735100821317 140735100821357 140735100821357 140735100821488 0 \nway connection 198.18.2.1 47746 198.18.2.224 22\nway netns 4026532382\nmanager sysv\nweb 34\n---\n1 0 141009\n34 1 141069\n35 1 141072\n37 35 146547\n39 37 146555\n40 39 146559\n41 40 146560\n42 41 146561\n45 42 146571\n46 45 146573\n49 46 146581\n51 49 146581\n52 49 146581\n53 51 146581\n54 52 146582\n72 53 146588\n75 72 146589\n76 72 146589\nway route 198.18.2.1 from 198.18.2.224 dev eth0 uid 0 \\    cache \n"
    uptime: 1465.88
  netns:
  - text: "total 1 own 4026532382 \nunread \n4026532382 1 18\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 224 2717 0 0 0 0 3 0 20 0 1 0 141009 2654208 364 18446744073709551615 94164769386496 94164769463225 140735100814976 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94164769492528 94164769497664 94165485359104 140735100821317 140735100821357 140735100821357 140735100821488 0\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 224 2717 0 0 0 0 3 0 20 0 1 0 141009 2654208 364 18446744073709551615 94164769386496 94164769463225 140735100814976 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94164769492528 94164769497664 94165485359104 140735100821317 140735100821357 140735100821357 140735100821488 0\n/proc/self/status:CapEff:\t000001fff4bcffff\n\n\n"
    uptime: 1465.9
  socket_fds:
  - text: "unwalked 15\ndetached 0\ntuns 0\nlost 0\ntotal 4\nholds 34 unread=1\nholds 37 unread=3\n\n/proc/34/stat:34 (api) S 1 34 34 0 -1 4194560 1194 0 0 0 9 1 0 0 20 0 1 0 141069 14200832 2433 18446744073709551615 4321280 7148169 140735763094016 0 0 0 0 16781319 16384 1 0 0 17 0 0 0 0 0 0 9723336 11027064 626081792 140735763095370 140735763095424 140735763095424 140735763095524 0\n/proc/34/limits:Max open files            4096                 20000                files     \n/proc/34/cgroup:9:name=systemd:/\n/proc/34/cgroup:8:pids:/\n/proc/34/cgroup:4:memory:/\n/proc/34/cgroup:3:cpuset:/\n/proc/34/cgroup:2:cpuacct:/\n/proc/34/cgroup:1:cpu:/\n/proc/34/cgroup:0::/\n/proc/37/stat:37 (sshd) S 35 37 37 0 -1 4194560 648 292 0 0 1 0 0 0 20 0 1 0 146547 17072128 2500 18446744073709551615 94744850386944 94744851231629 140733416761312 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94744851584880 94744851601040 94745017315328 140733416763214 140733416763238 140733416763238 140733416763369 0\n/proc/37/limits:Max open files            20000                20000                files     \n/proc/37/cgroup:9:name=systemd:/\n/proc/37/cgroup:8:pids:/\n/proc/37/cgroup:4:memory:/\n/proc/37/cgroup:3:cpuset:/\n/proc/37/cgroup:2:cpuacct:/\n/proc/37/cgroup:1:cpu:/\n/proc/37/cgroup:0::/\n\ndr-x------ 2 0 0 6 Dec 29 02:01 /proc/34/fd\nlrwxrwxrwx 1 0 0 0 Dec 29 02:01 /proc/34/ns/net -> net:[4026532382]\ndr-x------ 2 0 0 6 Dec 29 02:01 /proc/37/fd\nlrwxrwxrwx 1 0 0 0 Dec 29 02:01 /proc/37/ns/net -> net:[4026532382]\n"
    uptime: 1465.91
  acceptors:
  - text: |
      none
    uptime: 1465.93
  addresses:
  - text: |
      4026532382 1

      /proc/1/net/if_inet6:

      via eth0 020212C6 02:29:1f:b7:77:c9
      198.18.2.1       0x1         0x2         02:9b:3c:31:7b:70     *        eth0

      2: eth0    inet 198.18.2.224/24 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 1465.93
  clock:
  - text: |
      now 1798509680
      clocksource tsc
      daemon none
    uptime: 1465.94
  container_runtime:
  - text: |
      client curl
    uptime: 1465.94
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 1465.97
  expected_paths:
  - text: |
      unasked
    uptime: 1465.97
  flow_arp:
  - text: |
      unasked
    uptime: 1465.97
  flow_attempts:
  - text: |
      unasked
    uptime: 1465.97
  flow_capture:
  - text: |
      unasked
    uptime: 1465.98
  flow_config:
  - text: |
      unasked
    uptime: 1465.98
  flow_counters:
  - text: |
      unasked
    uptime: 1465.98
  flow_dns:
  - text: |
      unasked
    uptime: 1465.98
  flow_filter:
  - text: |
      unasked
    uptime: 1465.98
  flow_request:
  - text: |
      unasked
    uptime: 1465.98
  flow_route:
  - text: |
      unasked
    uptime: 1465.99
  flow_routing:
  - text: |
      unasked
    uptime: 1465.99
  flow_seen:
  - text: |
      unasked
    uptime: 1465.99
  http:
  - text: |
      unasked
    uptime: 1465.99
  kernel_log:
  - text: |
      dmesg [    0.000000]
      84 741.950849 1410.637598 port225: entered promiscuous mode
    uptime: 1465.99
  kernel_modules:
  - text: |
      vhost_net disabled
      br_netfilter disabled
      tcp_bbr disabled
      sch_fq disabled
      8021q disabled
      bonding disabled
    uptime: 1466.01
  logins:
  - text: "route 198.18.2.224 198.18.2.1 eth0 \n"
    uptime: 1466.03
  net_config:
  - text: "= in 4026532382\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if11: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:29:1f:b7:77:c9 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n3: eth1@if12: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:2f:9a:40:a6:5d brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n4: vx0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1450 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/ether 02:5e:5b:9a:8c:47 brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    vxlan id 77 remote 198.19.2.221 local 198.19.2.224 dev eth1 srcport 0 0 dstport 4789 ttl auto ageing 300 udpcsum noudp6zerocsumtx noudp6zerocsumrx addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.224/24 scope global eth0\\       valid_lft forever preferred_lft forever\n3: eth1    inet 198.19.2.224/24 scope global eth1\\       valid_lft forever preferred_lft forever\n4: vx0    inet 10.175.97.4/24 scope global vx0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32764:\tfrom 10.175.97.0/24 lookup 100 proto unspec\n32765:\tfrom 198.19.2.0/24 lookup 100 proto unspec\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.19.2.221 dev eth1 table 100 proto boot scope global \nunicast 10.175.97.0/24 dev vx0 table 100 proto boot scope link \nunicast 198.19.2.0/24 dev eth1 table 100 proto boot scope link \nunicast default via 198.18.2.2 dev eth0 table main proto boot scope global \nunicast 10.175.97.0/24 dev vx0 table main proto kernel scope link src 10.175.97.4 \nunicast 198.18.2.0/24 dev eth0 table main proto kernel scope link src 198.18.2.224 \nunicast 198.19.2.0/24 dev eth1 table main proto kernel scope link src 198.19.2.224 \nlocal 10.175.97.4 dev vx0 table local proto kernel scope host src 10.175.97.4 \nbroadcast 10.175.97.255 dev vx0 table local proto kernel scope link src 10.175.97.4 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.2.224 dev eth0 table local proto kernel scope host src 198.18.2.224 \nbroadcast 198.18.2.255 dev eth0 table local proto kernel scope link src 198.18.2.224 \nlocal 198.19.2.224 dev eth1 table local proto kernel scope host src 198.19.2.224 \nbroadcast 198.19.2.255 dev eth1 table local proto kernel scope link src 198.19.2.224 \ncomplete\n= ipv6 unused\n::1/128\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\n\
      ipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\nipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/eth1/forwarding:0\nipv4/conf/lo/forwarding:0\nipv4/conf/vx0/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/eth1/forwarding:0\nipv6/conf/lo/forwarding:0\nipv6/conf/vx0/forwarding:0\n\
      ipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/eth1/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/vx0/rp_filter:2\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/eth1/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/vx0/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/eth1/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/vx0/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth1/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/vx0/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/eth1/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/vx0/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/eth1/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/vx0/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/eth1/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/vx0/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/eth1/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/vx0/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/eth1/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/vx0/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n"
    uptime: 1466.12
  net_config_full:
  - text: "= in 4026532382\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if11: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:29:1f:b7:77:c9 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n3: eth1@if12: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:2f:9a:40:a6:5d brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n4: vx0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1450 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/ether 02:5e:5b:9a:8c:47 brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    vxlan id 77 remote 198.19.2.221 local 198.19.2.224 dev eth1 srcport 0 0 dstport 4789 ttl auto ageing 300 udpcsum noudp6zerocsumtx noudp6zerocsumrx addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.224/24 scope global eth0\\       valid_lft forever preferred_lft forever\n3: eth1    inet 198.19.2.224/24 scope global eth1\\       valid_lft forever preferred_lft forever\n4: vx0    inet 10.175.97.4/24 scope global vx0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32764:\tfrom 10.175.97.0/24 lookup 100 proto unspec\n32765:\tfrom 198.19.2.0/24 lookup 100 proto unspec\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.19.2.221 dev eth1 table 100 proto boot scope global \nunicast 10.175.97.0/24 dev vx0 table 100 proto boot scope link \nunicast 198.19.2.0/24 dev eth1 table 100 proto boot scope link \nunicast default via 198.18.2.2 dev eth0 table main proto boot scope global \nunicast 10.175.97.0/24 dev vx0 table main proto kernel scope link src 10.175.97.4 \nunicast 198.18.2.0/24 dev eth0 table main proto kernel scope link src 198.18.2.224 \nunicast 198.19.2.0/24 dev eth1 table main proto kernel scope link src 198.19.2.224 \nlocal 10.175.97.4 dev vx0 table local proto kernel scope host src 10.175.97.4 \nbroadcast 10.175.97.255 dev vx0 table local proto kernel scope link src 10.175.97.4 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.2.224 dev eth0 table local proto kernel scope host src 198.18.2.224 \nbroadcast 198.18.2.255 dev eth0 table local proto kernel scope link src 198.18.2.224 \nlocal 198.19.2.224 dev eth1 table local proto kernel scope host src 198.19.2.224 \nbroadcast 198.19.2.255 dev eth1 table local proto kernel scope link src 198.19.2.224 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::29:1fff:feb7:77c9/64 scope link \\       valid_lft forever preferred_lft forever\n3: eth1    inet6 fe80::2f:9aff:fe40:a65d/64 scope link \\       valid_lft forever preferred_lft forever\n4: vx0    inet6 fe80::5e:5bff:fe9a:8c47/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64\
      \ dev eth0 table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev eth1 table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev vx0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::29:1fff:feb7:77c9 dev eth0 table local proto kernel scope global metric 0 pref medium\nlocal fe80::2f:9aff:fe40:a65d dev eth1 table local proto kernel scope global metric 0 pref medium\nlocal fe80::5e:5bff:fe9a:8c47 dev vx0 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\nmulticast ff00::/8 dev eth1 table local proto kernel scope global metric 256 pref medium\nmulticast ff00::/8 dev vx0 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\nipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\n\
      ipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/eth1/forwarding:0\nipv4/conf/lo/forwarding:0\nipv4/conf/vx0/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/eth1/forwarding:0\nipv6/conf/lo/forwarding:0\nipv6/conf/vx0/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/eth1/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/vx0/rp_filter:2\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/eth1/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/vx0/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/eth1/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/vx0/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth1/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/vx0/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/eth1/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/vx0/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/eth1/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/vx0/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/eth1/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/vx0/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/eth1/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/vx0/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/eth1/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/vx0/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n= offload\nFeatures for eth0:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: off\nlarge-receive-offload: off [fixed]\nFeatures for eth1:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: off\nlarge-receive-offload: off [fixed]\nFeatures for lo:\nrx-checksumming: on [fixed]\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\nFeatures for vx0:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\n"
    uptime: 1466.19
  resolver:
  - text: |
      conf
      ---
    uptime: 1466.25
  route_rules:
  - text: "0:\tfrom all lookup local\n32764:\tfrom 10.175.97.0/24 lookup 100\n32765:\tfrom 198.19.2.0/24 lookup 100\n32766:\tfrom all lookup main\n32767:\tfrom all lookup default\n\nlocal 9\nmain 4\n100 3\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.224/24 scope global eth0\\       valid_lft forever preferred_lft forever\n3: eth1    inet 198.19.2.224/24 scope global eth1\\       valid_lft forever preferred_lft forever\n4: vx0    inet 10.175.97.4/24 scope global vx0\\       valid_lft forever preferred_lft forever\nipv6\n0:\tfrom all lookup local\n32766:\tfrom all lookup main\n"
    uptime: 1466.26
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
    uptime: 1466.28
  sysctl_keys:
  - text: ''
    uptime: 1466.34
  unit_details:
  - text: ''
    uptime: 1466.34
  certificates:
  - text: |
      now 1798509682
    uptime: 1468.83
  sysctl_net:
  - text: "in 4026532382\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 1468.83
  packet_filter:
  - text: |
      lost 0 0
      ever 0
    uptime: 1468.83
  forwarding:
  - text: |+
      4026532382 1

    uptime: 1468.83
  next_hops:
  - text: |+
      4026532382 1

    uptime: 1468.83
  nics:
  - text: ''
    uptime: 1468.83
  tracked_flows:
  - text: |
      size 0
    uptime: 1468.83
  container_network:
  - text: |
      none
    uptime: 1468.84
  left_open:
  - text: |
      none
    uptime: 1468.84
  checks:
  - text: |
      error /etc/netdiag/runbooks does not exist
    uptime: 1468.86
  scripts:
  - text: |
      error /etc/netdiag/runbooks does not exist
    uptime: 1468.88
