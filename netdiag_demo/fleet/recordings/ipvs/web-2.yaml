host: web-2
taken: '2026-12-29T02:01:14Z'
root: true
root_reason: ''
host_key: ''
probes:
  bonding:
  - text: |
      none
    uptime: 1460.2
  - text: |
      none
    uptime: 1463.17
  ipvs:
  - text: |
      absent
    uptime: 1460.2
  - text: |
      absent
    uptime: 1463.17
  kernel_tables:
  - text: "4026532314 1\n\nmachine \nMemAvailable:   23160388 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 1460.2
  - text: "4026532314 1\n\nmachine \nMemAvailable:   23137428 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 1463.17
  tcp_ext:
  - text: |
      4026532314 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 11 4 18 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 11 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 32 0 0 0 0 0 0 0 0 0 0 0 0 0 0 32 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 688077 11022 0 0 0 0 0 617 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 2 64 164 0 0 0 0 0 164 162 0 0 0 0 0 0 0 0 0 162
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 164 162 0 0 109 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutForwDatagrams Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6OutDatagrams Udp6RcvbufErrors Udp6SndbufErrors Udp6InCsumErrors Udp6MemErrors
      /proc/1/net/snmp6:Six: 92 0 0 0 0 18 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 1460.2
  - text: |
      4026532314 1

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 11 8 24 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 11 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 62 0 0 0 0 0 0 0 0 0 0 0 0 0 0 62 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 689017 53142 0 0 0 0 0 634 0 0 0 0
      /proc/1/net/snmp:Ip: 2 64 181 0 0 0 0 0 181 179 0 0 0 0 0 0 0 0 0 179
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 181 199 0 0 116 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 92 0 0 0 0 18 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 1463.17
  keepalived:
  - text: |
      absent
    uptime: 1460.2
  - text: |
      absent
    uptime: 1463.17
  failing_flows:
  - text: ''
    uptime: 1460.2
  - text: |
      read 1
      in 4026532314
      look 1463.44
      listener 0.0.0.0 22
      listener 0.0.0.0 80
      listener :: 22
      heard 4026532314 attempted 6 198.18.2.225 8000 198.19.2.223 - 5
      heard 4026532314 unserved 6 198.18.2.225 8000 198.19.2.223 - 5
    uptime: 1463.18
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  686555     111    0    0    0     0          0         0     8172      63    0    0    0     0       0          0
      /proc/net/dev:  eth1:   11720     158    0    0    0     0          0         0     6738     121    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/eth1/carrier:1
      /sys/class/net/eth1/carrier_changes:2
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth1/address:02:6e:64:02:01:df
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth1/operstate:up
      /sys/class/net/eth0/operstate:up
      /sys/class/net/eth1/mtu:1500
      /sys/class/net/eth0/address:02:6e:64:02:00:df
      /sys/class/net/eth1/tx_queue_len:1000
      /sys/class/net/lo/flags:0x9
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth1/uevent:INTERFACE=eth1
      /sys/class/net/eth1/uevent:IFINDEX=3
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/eth1/flags:0x1003
      /sys/class/net/lo/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/eth0/mtu:1500
    uptime: 1460.2
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  687215     121    0    0    0     0          0         0    50152      73    0    0    0     0       0          0
      /proc/net/dev:  eth1:   12280     166    0    0    0     0          0         0     7158     129    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/eth1/carrier_changes:2
    uptime: 1463.17
  sockstat:
  - text: "4026532314 1\n\n/proc/1/net/sockstat:sockets: used 9\n/proc/1/net/sockstat:TCP: inuse 3 orphan 602 tw 0 alloc 647 mem 649\n/proc/1/net/sockstat:UDP: inuse 0 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 9\n/proc/meminfo:MemTotal:       24681184 kB\n/proc/meminfo:MemAvailable:   23160388 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\nkernel 7.3.0\npage 3512 878\n"
    uptime: 1460.2
  - text: |
      4026532314 1

      /proc/1/net/sockstat:sockets: used 9
      /proc/1/net/sockstat:TCP: inuse 3 orphan 602 tw 0 alloc 646 mem 649
      /proc/1/net/sockstat:UDP: inuse 0 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 9
    uptime: 1463.17
  tcp_retransmits:
  - text: |+
      4026532314 1

    uptime: 1460.2
  - text: |+
      4026532314 1

    uptime: 1463.17
  udp_sockets:
  - text: |+
      4026532314 1

    uptime: 1460.2
  - text: |+
      4026532314 1

    uptime: 1463.17
  container_engine:
  - text: ''
    uptime: 1460.2
  kube_proxy:
  - text: |
      absent
    uptime: 1460.2
  silent_peers:
  - text: |
      read 1
    uptime: 1460.2
  routes:
  - text: |
      4026532314 1

      /proc/1/net/route:eth0 00000000 020212C6 0003 0 00000000 0
      /proc/1/net/route:eth1
      /proc/1/net/route:Iface
    uptime: 1460.2
  host_addresses:
  - text: |
      4026532314 1

      /proc/1/net/fib_trie:198.18.2.223
      /proc/1/net/fib_trie:198.19.2.223

      lo 00:00:00:00:00:00
      eth1 02:53:a9:80:52:c7
      eth0 02:04:b2:d9:34:86
    uptime: 1460.2
  identity:
  - text: |
      hostname=web-2
      kernel=7.3.0
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 45061 34101 25477 39814 538 0 288 712 0 0
      cpu1 59600 27647 30701 25504 1166 0 681 695 0 0
      btime 1798508214
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 1460.2
  keepalived_log:
  - text: |
      absent
    uptime: 1460.2
  ports:
  - text: |+
      4026532314 1

    uptime: 1460.2
  programs:
  - text: "programs 8\nuser 0 root\nuser 900 netdiag\nrun 1 54 146016 146016 20000 0\t\thead\nrun 1 39 145994 145994 20000 900\t\tsshd\nrun 7 1 141005 146015 20000 0\t\tsh\nrun 1 34 141071 141071 4096 0\t\tapi\nrun 2 35 141072 145986 20000 0\t\tsshd\nrun 1 51 146015 146015 20000 0\t\ttimeout\nrun 1 41 145999 145999 20000 0\t\tsudo\nrun 1 40 145998 145998 20000 900\t\tsh\n"
    uptime: 1460.2
  rp_filter:
  - text: |
      in 4026532314
      lo/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      eth1/rp_filter:0
      eth0/rp_filter:0
    uptime: 1460.2
  veths:
  - text: |+
      4026532314 1


    uptime: 1460.2
  vhost:
  - text: |
      absent
    uptime: 1460.2
  unix_queues:
  - text: ''
    uptime: 1460.2
  - text: ''
    uptime: 1460.69
  - text: ''
    uptime: 1463.17
  listen_queues:
  - text: |
      in 4026532314
      0      128    0.0.0.0:22 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      511    0.0.0.0:80 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22    [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 1460.24
  - text: ''
    uptime: 1460.68
  - text: ''
    uptime: 1463.17
  qdisc:
  - text: "in 4026532314\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth1 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 1460.25
  - text: |
      in 4026532314
    uptime: 1465.37
  units:
  - text: "way process 46 (sh) S 45 40 40 0 -1 4194624 268 145 0 0 0 0 0 0 39 19 1 0 146011 6873088 1177 18446744073709551615 94083608514560 94083608591289 140734666415232 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94083608620592 94083608625728 94084000161792 140734666415887 140734666415890 140734666415890 140734666416108 0 \nway process 45 (sh) S 42 40 40 0 -1 4194368 574 0 0 0 1 0 0 0 20 0 1 0 146007 6094848 848 18446744073709551615 94083608514560 94083608591289 140734666415232 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94083608620592 94083608625728 94084000161792 140734666415887 140734666415890 140734666415890 140734666416108 0 \nway process 42 (sh) S 41 40 40 0 -1 4194304 1954 106 0 0 1 0 0 0 20 0 1 0 146000 3432448 618 18446744073709551615 94083608514560 94083608591289 140734666415232 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94083608620592 94083608625728 94084000161792 140734666415887 140734666415890 140734666415890 140734666416108 0 \nway process 41 (sudo) S 40 40 40 0 -1 4194560 252 0 0 0 0 0 0 0 20 0 1 0 145999 7028736 1058 18446744073709551615 94846610464768 94846610649745 140729646380432 0 0 0 0 0 134969863 1 0 0 17 0 0 0 0 0 0 94846610713360 94846610723576 94847231680512 140729646386940 140729646386951 140729646386951 140729646387178 0 \nway process 40 (sh) S 39 40 40 0 -1 4194560 195 0 0 0 0 0 0 0 20 0 1 0 145998 2654208 377 18446744073709551615 94442805366784 94442805443513 140731544726208 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94442805472816 94442805477952 94443640426496 140731544731406 140731544731423 140731544731423 140731544731632 0 \nway process 39 (sshd) S 37 37 37 0 -1 4194624 1583 0 0 0 0 0 0 0 20 0 1 0 145994 18120704 1621 18446744073709551615 94088216313856 94088217158541 140725835994336 0 0 0 0 4096 65536 1 0 0 17 1 0 0 0 0 0 94088217511792 94088217527952 94088939454464 140725836001102 140725836001126 140725836001126 140725836001257 0 \nway process 37 (sshd) S 35 37 37 0 -1 4194560 643 289 0 0 1 0 0 0 20 0 1 0 145986 17072128 2501 18446744073709551615 94088216313856 94088217158541 140725835994336 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94088217511792 94088217527952 94088939454464 140725836001102 140725836001126 140725836001126 140725836001257 0 \nway process 35 (sshd) S 1 0 0 0 -1 4194560 562 546 0 0 1 0 0 0 20 0 1 0 141072 15826944 2267 18446744073709551615 94033963704320 94033964549005 140724603984784 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94033964902256 94033964918416 94033976057856 140724603985745 140724603985766 140724603985766 140724603985897 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 233 2714 0 0 0 0 2 1 20 0 1 0 141005 2654208 432 18446744073709551615 94186498105344 94186498182073 140737146801168 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94186498211376 94186498216512 94187421884416 140737146806085 140737146806125 140737146806125 140737146806256 0 \nway connection 198.18.2.1 60854 198.18.2.223 22\nway netns 4026532314\nmanager sysv\nweb 34\n---\n1 0 141005\n34 1 141071\n35 1 141072\n37 35 145986\n39 37 145994\n40 39 145998\n41 40 145999\n42 41 146000\n45 42 146007\n46 45 146011\n49 46 146014\n51 49 146015\n52 49 146015\n53 51 146015\n54 52 146016\n72 53 146026\n75 72 146027\n76 72 146027\nway route 198.18.2.1 from 198.18.2.223 dev eth0 uid 0 \\    cache \n"
    uptime: 1460.26
  netns:
  - text: "total 1 own 4026532314 \nunread \n4026532314 1 18\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 233 2714 0 0 0 0 2 1 20 0 1 0 141005 2654208 432 18446744073709551615 94186498105344 94186498182073 140737146801168 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94186498211376 94186498216512 94187421884416 140737146806085 140737146806125 140737146806125 140737146806256 0\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 233 2714 0 0 0 0 2 1 20 0 1 0 141005 2654208 432 18446744073709551615 94186498105344 94186498182073 140737146801168 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94186498211376 94186498216512 94187421884416 140737146806085 140737146806125 140737146806125 140737146806256 0\n/proc/self/status:CapEff:\t000001fff4bcffff\n\n\n"
    uptime: 1460.28
  socket_fds:
  - text: "unwalked 15\ndetached 0\ntuns 0\nlost 0\ntotal 4\nholds 34 unread=1\nholds 37 unread=3\n\n/proc/34/stat:34 (api) S 1 34 34 0 -1 4194560 1199 0 0 0 6 3 0 0 20 0 1 0 141071 14200832 2418 18446744073709551615 4321280 7148169 140720941641120 0 0 0 0 16781319 16384 1 0 0 17 0 0 0 0 0 0 9723336 11027064 924413952 140720941645642 140720941645696 140720941645696 140720941645796 0\n/proc/34/limits:Max open files            4096                 20000                files     \n/proc/34/cgroup:9:name=systemd:/\n/proc/34/cgroup:8:pids:/\n/proc/34/cgroup:4:memory:/\n/proc/34/cgroup:3:cpuset:/\n/proc/34/cgroup:2:cpuacct:/\n/proc/34/cgroup:1:cpu:/\n/proc/34/cgroup:0::/\n/proc/37/stat:37 (sshd) S 35 37 37 0 -1 4194560 643 289 0 0 1 0 0 0 20 0 1 0 145986 17072128 2501 18446744073709551615 94088216313856 94088217158541 140725835994336 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94088217511792 94088217527952 94088939454464 140725836001102 140725836001126 140725836001126 140725836001257 0\n/proc/37/limits:Max open files            20000                20000                files     \n/proc/37/cgroup:9:name=systemd:/\n/proc/37/cgroup:8:pids:/\n/proc/37/cgroup:4:memory:/\n/proc/37/cgroup:3:cpuset:/\n/proc/37/cgroup:2:cpuacct:/\n/proc/37/cgroup:1:cpu:/\n/proc/37/cgroup:0::/\n\ndr-x------ 2 0 0 6 Dec 29 02:01 /proc/34/fd\nlrwxrwxrwx 1 0 0 0 Dec 29 02:01 /proc/34/ns/net -> net:[4026532314]\ndr-x------ 2 0 0 6 Dec 29 02:01 /proc/37/fd\nlrwxrwxrwx 1 0 0 0 Dec 29 02:01 /proc/37/ns/net -> net:[4026532314]\n"
    uptime: 1460.29
  acceptors:
  - text: |
      none
    uptime: 1460.33
  addresses:
  - text: |
      4026532314 1

      /proc/1/net/if_inet6:

      via eth0 020212C6 02:04:b2:d9:34:86
      198.18.2.1       0x1         0x2         02:9b:3c:31:7b:70     *        eth0

      2: eth0    inet 198.18.2.223/24 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 1460.33
  clock:
  - text: |
      now 1798509674
      clocksource tsc
      daemon none
    uptime: 1460.34
  container_runtime:
  - text: |
      client curl
    uptime: 1460.34
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 1460.37
  expected_paths:
  - text: |
      unasked
    uptime: 1460.37
  flow_arp:
  - text: |
      unasked
    uptime: 1460.37
  flow_attempts:
  - text: |
      unasked
    uptime: 1460.37
  flow_capture:
  - text: |
      unasked
    uptime: 1460.37
  flow_config:
  - text: |
      unasked
    uptime: 1460.38
  flow_counters:
  - text: |
      unasked
    uptime: 1460.38
  flow_dns:
  - text: |
      unasked
    uptime: 1460.38
  flow_filter:
  - text: |
      unasked
    uptime: 1460.38
  flow_request:
  - text: |
      unasked
    uptime: 1460.38
  flow_route:
  - text: |
      unasked
    uptime: 1460.38
  flow_routing:
  - text: |
      unasked
    uptime: 1460.38
  flow_seen:
  - text: |
      unasked
    uptime: 1460.38
  http:
  - text: |
      unasked
    uptime: 1460.38
  kernel_log:
  - text: |
      dmesg [    0.000000]
      84 741.950849 1410.637598 port225: entered promiscuous mode
    uptime: 1460.38
  kernel_modules:
  - text: |
      vhost_net disabled
      br_netfilter disabled
      tcp_bbr disabled
      sch_fq disabled
      8021q disabled
      bonding disabled
    uptime: 1460.39
  logins:
  - text: "route 198.18.2.223 198.18.2.1 eth0 \n"
    uptime: 1460.4
  net_config:
  - text: "= in 4026532314\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if9: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:04:b2:d9:34:86 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n3: eth1@if10: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:53:a9:80:52:c7 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.223/24 scope global eth0\\       valid_lft forever preferred_lft forever\n3: eth1    inet 198.19.2.223/24 scope global eth1\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32765:\tfrom 198.19.2.0/24 lookup 100 proto unspec\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.19.2.221 dev eth1 table 100 proto boot scope global \nunicast 198.19.2.0/24 dev eth1 table 100 proto boot scope link \nunicast default via 198.18.2.2 dev eth0 table main proto boot scope global \nunicast 198.18.2.0/24 dev eth0 table main proto kernel scope link src 198.18.2.223 \nunicast 198.19.2.0/24 dev eth1 table main proto kernel scope link src 198.19.2.223 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.2.223 dev eth0 table local proto kernel scope host src 198.18.2.223 \nbroadcast 198.18.2.255 dev eth0 table local proto kernel scope link src 198.18.2.223 \nlocal 198.19.2.223 dev eth1 table local proto kernel scope host src 198.19.2.223 \nbroadcast 198.19.2.255 dev eth1 table local proto kernel scope link src 198.19.2.223 \ncomplete\n= ipv6 unused\n::1/128\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\n\
      ipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\nipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/eth1/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/eth1/forwarding:0\nipv6/conf/lo/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/eth1/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/eth1/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/eth1/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth1/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/eth1/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/eth1/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/eth1/proxy_arp:0\n\
      ipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/eth1/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/eth1/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n"
    uptime: 1460.49
  net_config_full:
  - text: "= in 4026532314\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if9: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:04:b2:d9:34:86 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n3: eth1@if10: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:53:a9:80:52:c7 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.223/24 scope global eth0\\       valid_lft forever preferred_lft forever\n3: eth1    inet 198.19.2.223/24 scope global eth1\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32765:\tfrom 198.19.2.0/24 lookup 100 proto unspec\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.19.2.221 dev eth1 table 100 proto boot scope global \nunicast 198.19.2.0/24 dev eth1 table 100 proto boot scope link \nunicast default via 198.18.2.2 dev eth0 table main proto boot scope global \nunicast 198.18.2.0/24 dev eth0 table main proto kernel scope link src 198.18.2.223 \nunicast 198.19.2.0/24 dev eth1 table main proto kernel scope link src 198.19.2.223 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.2.223 dev eth0 table local proto kernel scope host src 198.18.2.223 \nbroadcast 198.18.2.255 dev eth0 table local proto kernel scope link src 198.18.2.223 \nlocal 198.19.2.223 dev eth1 table local proto kernel scope host src 198.19.2.223 \nbroadcast 198.19.2.255 dev eth1 table local proto kernel scope link src 198.19.2.223 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::4:b2ff:fed9:3486/64 scope link \\       valid_lft forever preferred_lft forever\n3: eth1    inet6 fe80::53:a9ff:fe80:52c7/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev eth1 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::4:b2ff:fed9:3486 dev eth0 table local proto kernel scope global metric 0 pref medium\nlocal fe80::53:a9ff:fe80:52c7 dev eth1 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\nmulticast ff00::/8 dev eth1 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\n\
      ipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\nipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/eth1/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/eth1/forwarding:0\nipv6/conf/lo/forwarding:0\n\
      ipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/eth1/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/eth1/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/eth1/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth1/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/eth1/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/eth1/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/eth1/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/eth1/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/eth1/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n= offload\nFeatures for eth0:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: off\nlarge-receive-offload: off [fixed]\nFeatures for eth1:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: off\nlarge-receive-offload: off [fixed]\nFeatures for lo:\nrx-checksumming: on [fixed]\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\n"
    uptime: 1460.53
  resolver:
  - text: |
      conf
      ---
    uptime: 1460.58
  route_rules:
  - text: "0:\tfrom all lookup local\n32765:\tfrom 198.19.2.0/24 lookup 100\n32766:\tfrom all lookup main\n32767:\tfrom all lookup default\n\nlocal 7\nmain 3\n100 2\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.223/24 scope global eth0\\       valid_lft forever preferred_lft forever\n3: eth1    inet 198.19.2.223/24 scope global eth1\\       valid_lft forever preferred_lft forever\nipv6\n0:\tfrom all lookup local\n32766:\tfrom all lookup main\n"
    uptime: 1460.59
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
    uptime: 1460.62
  sysctl_keys:
  - text: ''
    uptime: 1460.68
  unit_details:
  - text: ''
    uptime: 1460.68
  certificates:
  - text: |
      now 1798509677
    uptime: 1463.17
  sysctl_net:
  - text: "in 4026532314\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 1463.17
  packet_filter:
  - text: |
      lost 0 0
      ever 0
    uptime: 1463.17
  forwarding:
  - text: |+
      4026532314 1

    uptime: 1463.17
  next_hops:
  - text: |+
      4026532314 1

    uptime: 1463.17
  nics:
  - text: ''
    uptime: 1463.17
  tracked_flows:
  - text: |
      size 0
    uptime: 1463.17
  container_network:
  - text: |
      none
    uptime: 1463.18
  left_open:
  - text: |
      none
    uptime: 1465.37
  checks:
  - text: |
      error /etc/netdiag/runbooks does not exist
    uptime: 1465.38
  scripts:
  - text: |
      error /etc/netdiag/runbooks does not exist
    uptime: 1465.39
