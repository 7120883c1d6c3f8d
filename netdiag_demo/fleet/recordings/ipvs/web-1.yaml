host: web-1
taken: '2026-12-29T02:01:10Z'
root: true
root_reason: ''
host_key: ''
probes:
  bonding:
  - text: |
      none
    uptime: 1456.57
  - text: |
      none
    uptime: 1459.56
  ipvs:
  - text: |
      absent
    uptime: 1456.57
  - text: |
      absent
    uptime: 1459.56
  kernel_tables:
  - text: "4026532178 1\n\nmachine \nMemAvailable:   23193068 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 1456.57
  - text: "4026532178 1\n\nmachine \nMemAvailable:   23172044 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 1459.56
  tcp_ext:
  - text: |
      4026532178 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 11 0 0 0 0 13 202 118 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 10 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 241 0 0 0 0 0 0 0 0 0 0 0 0 0 0 239 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 708313 25030 0 0 0 0 0 1008 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 2 64 555 0 0 0 0 0 555 373 0 0 0 0 0 0 0 0 0 373
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 102 0 1 1 555 373 0 0 1 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutForwDatagrams Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6OutDatagrams Udp6RcvbufErrors Udp6SndbufErrors Udp6InCsumErrors Udp6MemErrors
      /proc/1/net/snmp6:Six: 98 0 0 0 0 18 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 1456.57
  - text: |
      4026532178 1

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 11 0 0 0 0 13 220 131 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 10 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 285 0 0 0 0 0 0 0 0 0 0 0 0 0 0 283 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 710709 68060 0 0 0 0 0 1053 0 0 0 0
      /proc/1/net/snmp:Ip: 2 64 600 0 0 0 0 0 600 404 0 0 0 0 0 0 0 0 0 404
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 109 0 1 1 600 424 0 0 1 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 98 0 0 0 0 18 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 1459.56
  keepalived:
  - text: |
      absent
    uptime: 1456.57
  - text: |
      absent
    uptime: 1459.56
  failing_flows:
  - text: ''
    uptime: 1456.57
  - text: |
      read 1
    uptime: 1459.6
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  686825     114    0    0    0     0          0         0     9106      72    0    0    0     0       0          0
      /proc/net/dev:  eth1:   37460     548    0    0    0     0          0         0    22616     320    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/eth1/carrier:1
      /sys/class/net/eth1/carrier_changes:2
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth1/address:02:6e:64:02:01:de
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth1/operstate:up
      /sys/class/net/eth0/operstate:up
      /sys/class/net/eth1/mtu:1500
      /sys/class/net/eth0/address:02:6e:64:02:00:de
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
    uptime: 1456.57
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  687485     124    0    0    0     0          0         0    51086      82    0    0    0     0       0          0
      /proc/net/dev:  eth1:   40024     586    0    0    0     0          0         0    24166     342    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/eth1/carrier_changes:2
    uptime: 1459.56
  sockstat:
  - text: "4026532178 1\n\n/proc/1/net/sockstat:sockets: used 10\n/proc/1/net/sockstat:TCP: inuse 4 orphan 602 tw 0 alloc 644 mem 649\n/proc/1/net/sockstat:UDP: inuse 0 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 10\n/proc/meminfo:MemTotal:       24681184 kB\n/proc/meminfo:MemAvailable:   23193068 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\nkernel 7.3.0\npage 3512 878\n"
    uptime: 1456.57
  - text: |
      4026532178 1

      /proc/1/net/sockstat:sockets: used 10
      /proc/1/net/sockstat:TCP: inuse 4 orphan 602 tw 0 alloc 644 mem 649
      /proc/1/net/sockstat:UDP: inuse 0 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 10
    uptime: 1459.56
  tcp_retransmits:
  - text: |+
      4026532178 1

    uptime: 1456.57
  - text: |+
      4026532178 1

    uptime: 1459.56
  udp_sockets:
  - text: |+
      4026532178 1

    uptime: 1456.57
  - text: |+
      4026532178 1

    uptime: 1459.56
  container_engine:
  - text: ''
    uptime: 1456.57
  kube_proxy:
  - text: |
      absent
    uptime: 1456.57
  silent_peers:
  - text: |
      read 1
    uptime: 1456.57
  routes:
  - text: |
      4026532178 1

      /proc/1/net/route:eth0 00000000 020212C6 0003 0 00000000 0
      /proc/1/net/route:eth1
      /proc/1/net/route:Iface
    uptime: 1456.57
  host_addresses:
  - text: |
      4026532178 1

      /proc/1/net/fib_trie:198.18.2.222
      /proc/1/net/fib_trie:198.19.2.222

      lo 00:00:00:00:00:00
      eth1 02:d8:3a:95:69:23
      eth0 02:dc:4a:b1:ae:af
    uptime: 1456.57
  identity:
  - text: |
      hostname=web-1
      kernel=7.3.0
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 45048 33774 25455 39814 538 0 288 712 0 0
      cpu1 59558 27491 30536 25504 1166 0 681 694 0 0
      btime 1798508214
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 1456.57
  keepalived_log:
  - text: |
      absent
    uptime: 1456.57
  ports:
  - text: |+
      4026532178 1

    uptime: 1456.57
  programs:
  - text: "programs 8\nuser 0 root\nuser 900 netdiag\nrun 7 1 141004 145655 20000 0\t\tsh\nrun 2 37 141074 145622 20000 0\t\tsshd\nrun 2 34 141067 141071 4096 0\t\tapi\nrun 1 42 145634 145634 20000 900\t\tsh\nrun 1 53 145654 145654 20000 0\t\ttimeout\nrun 1 43 145634 145634 20000 0\t\tsudo\nrun 1 56 145655 145655 20000 0\t\thead\nrun 1 41 145629 145629 20000 900\t\tsshd\n"
    uptime: 1456.57
  rp_filter:
  - text: |
      in 4026532178
      lo/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      eth1/rp_filter:0
      eth0/rp_filter:0
    uptime: 1456.57
  veths:
  - text: |+
      4026532178 1


    uptime: 1456.57
  vhost:
  - text: |
      absent
    uptime: 1456.57
  unix_queues:
  - text: ''
    uptime: 1456.57
  - text: ''
    uptime: 1457.13
  - text: ''
    uptime: 1459.56
  listen_queues:
  - text: |
      in 4026532178
      0      511    0.0.0.0:6379 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d1)
      0      128    0.0.0.0:22   0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      511    0.0.0.0:80   0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22      [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 1456.63
  - text: ''
    uptime: 1457.13
  - text: ''
    uptime: 1459.56
  qdisc:
  - text: "in 4026532178\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth1 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 1456.65
  - text: |
      in 4026532178
    uptime: 1459.77
  units:
  - text: "way process 48 (sh) S 47 42 42 0 -1 4194624 266 146 0 0 0 0 0 0 39 19 1 0 145646 6873088 1146 18446744073709551615 94420972322816 94420972399545 140732862510752 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94420972428848 94420972433984 94421261615104 140732862512911 140732862512914 140732862512914 140732862513132 0 \nway process 47 (sh) S 44 42 42 0 -1 4194368 576 0 0 0 0 0 0 0 20 0 1 0 145644 6094848 880 18446744073709551615 94420972322816 94420972399545 140732862510752 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94420972428848 94420972433984 94421261615104 140732862512911 140732862512914 140732862512914 140732862513132 0 \nway process 44 (sh) S 43 42 42 0 -1 4194304 1955 112 0 0 1 0 0 0 20 0 1 0 145636 3432448 587 18446744073709551615 94420972322816 94420972399545 140732862510752 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94420972428848 94420972433984 94421261615104 140732862512911 140732862512914 140732862512914 140732862513132 0 \nway process 43 (sudo) S 42 42 42 0 -1 4194560 251 0 0 0 0 0 0 0 20 0 1 0 145634 7028736 1089 18446744073709551615 94377737920512 94377738105489 140722072113664 0 0 0 0 0 134969863 1 0 0 17 0 0 0 0 0 0 94377738169104 94377738179320 94378800103424 140722072116988 140722072116999 140722072116999 140722072117226 0 \nway process 42 (sh) S 41 42 42 0 -1 4194560 198 0 0 0 0 0 0 0 20 0 1 0 145634 2654208 400 18446744073709551615 94150285066240 94150285142969 140731660616848 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94150285172272 94150285177408 94150515658752 140731660623630 140731660623647 140731660623647 140731660623856 0 \nway process 41 (sshd) S 39 39 39 0 -1 4194624 1584 0 0 0 0 0 0 0 20 0 1 0 145629 18120704 1583 18446744073709551615 94807077769216 94807078613901 140726405907920 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 94807078967152 94807078983312 94807520649216 140726405910350 140726405910374 140726405910374 140726405910505 0 \nway process 39 (sshd) S 37 39 39 0 -1 4194560 640 290 0 0 0 1 0 0 20 0 1 0 145622 17072128 2451 18446744073709551615 94807077769216 94807078613901 140726405907920 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94807078967152 94807078983312 94807520649216 140726405910350 140726405910374 140726405910374 140726405910505 0 \nway process 37 (sshd) S 1 0 0 0 -1 4194560 564 552 0 0 1 0 0 0 20 0 1 0 141074 15826944 2295 18446744073709551615 94748498833408 94748499678093 140734898693296 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94748500031344 94748500047504 94749447077888 140734898700113 140734898700134 140734898700134 140734898700265 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 235 2796 0 0 0 0 2 1 20 0 1 0 141004 2654208 409 18446744073709551615 94190474727424 94190474804153 140734866128112 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94190474833456 94190474838592 94190847135744 140734866132805 140734866132845 140734866132845 140734866132976 0 \nway connection 198.18.2.1 35364 198.18.2.222 22\nway netns 4026532178\nmanager sysv\ncache 36\nweb 34\n---\n1 0 141004\n34 1 141067\n36 1 141071\n37 1 141074\n39 37 145622\n41 39 145629\n42 41 145634\n43 42 145634\n44 43 145636\n47 44 145644\n48 47 145646\n51 48 145654\n53 51 145654\n54 51 145654\n55 53 145655\n56 54 145655\n74 55 145665\n77 74 145666\n78 74 145666\nway route 198.18.2.1 from 198.18.2.222 dev eth0 uid 0 \\    cache \n"
    uptime: 1456.65
  netns:
  - text: "total 1 own 4026532178 \nunread \n4026532178 1 19\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 235 2796 0 0 0 0 2 1 20 0 1 0 141004 2654208 409 18446744073709551615 94190474727424 94190474804153 140734866128112 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94190474833456 94190474838592 94190847135744 140734866132805 140734866132845 140734866132845 140734866132976 0\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 235 2796 0 0 0 0 2 1 20 0 1 0 141004 2654208 409 18446744073709551615 94190474727424 94190474804153 140734866128112 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94190474833456 94190474838592 94190847135744 140734866132805 140734866132845 140734866132845 140734866132976 0\n/proc/self/status:CapEff:\t000001fff4bcffff\n\n\n"
    uptime: 1456.67
  socket_fds:
  - text: "unwalked 15\ndetached 0\ntuns 0\nlost 0\ntotal 5\nholds 34 unread=1\nholds 36 unread=1\nholds 39 unread=3\n\n/proc/34/stat:34 (api) S 1 34 34 0 -1 4194560 1201 0 0 0 6 3 0 0 20 0 1 0 141067 14200832 2454 18446744073709551615 4321280 7148169 140736411232512 0 0 0 0 16781319 16384 1 0 0 17 0 0 0 0 0 0 9723336 11027064 678100992 140736411238218 140736411238272 140736411238272 140736411238372 0\n/proc/34/limits:Max open files            4096                 20000                files     \n/proc/34/cgroup:9:name=systemd:/\n/proc/34/cgroup:8:pids:/\n/proc/34/cgroup:4:memory:/\n/proc/34/cgroup:3:cpuset:/\n/proc/34/cgroup:2:cpuacct:/\n/proc/34/cgroup:1:cpu:/\n/proc/34/cgroup:0::/\n/proc/36/stat:36 (api) S 1 36 36 0 -1 4194560 1201 0 0 0 8 3 0 0 20 0 1 0 141071 14200832 2424 18446744073709551615 4321280 7148169 140725300925248 0 0 0 0 16781319 16384 1 0 0 17 1 0 0 0 0 0 9723336 11027064 560668672 140725300928328 140725300928384 140725300928384 140725300928484 0\n/proc/36/limits:Max open files            4096                 20000                files     \n/proc/36/cgroup:9:name=systemd:/\n/proc/36/cgroup:8:pids:/\n/proc/36/cgroup:4:memory:/\n/proc/36/cgroup:3:cpuset:/\n/proc/36/cgroup:2:cpuacct:/\n/proc/36/cgroup:1:cpu:/\n/proc/36/cgroup:0::/\n/proc/39/stat:39 (sshd) S 37 39 39 0 -1 4194560 640 290 0 0 0 1 0 0 20 0 1 0 145622 17072128 2451 18446744073709551615 94807077769216 94807078613901 140726405907920 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94807078967152 94807078983312 94807520649216 140726405910350 140726405910374 140726405910374 140726405910505 0\n/proc/39/limits:Max open files            20000                20000                files     \n/proc/39/cgroup:9:name=systemd:/\n/proc/39/cgroup:8:pids:/\n/proc/39/cgroup:4:memory:/\n/proc/39/cgroup:3:cpuset:/\n/proc/39/cgroup:2:cpuacct:/\n/proc/39/cgroup:1:cpu:/\n/proc/39/cgroup:0::/\n\ndr-x------ 2 0 0 6 Dec 29 02:01 /proc/34/fd\nlrwxrwxrwx 1 0 0 0 Dec 29 02:01 /proc/34/ns/net -> net:[4026532178]\ndr-x------ 2 0 0 6 Dec 29 02:01 /proc/36/fd\nlrwxrwxrwx 1 0 0 0 Dec 29 02:01 /proc/36/ns/net -> net:[4026532178]\ndr-x------ 2 0 0 6 Dec 29 02:01 /proc/39/fd\nlrwxrwxrwx 1 0 0 0 Dec 29 02:01 /proc/39/ns/net -> net:[4026532178]\n"
    uptime: 1456.68
  acceptors:
  - text: |
      none
    uptime: 1456.7
  addresses:
  - text: |
      4026532178 1

      /proc/1/net/if_inet6:

      via eth0 020212C6 02:dc:4a:b1:ae:af
      198.18.2.1       0x1         0x2         02:9b:3c:31:7b:70     *        eth0

      2: eth0    inet 198.18.2.222/24 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 1456.7
  clock:
  - text: |
      now 1798509670
      clocksource tsc
      daemon none
    uptime: 1456.71
  container_runtime:
  - text: |
      client curl
    uptime: 1456.71
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 1456.74
  expected_paths:
  - text: |
      unasked
    uptime: 1456.74
  flow_arp:
  - text: |
      unasked
    uptime: 1456.75
  flow_attempts:
  - text: |
      unasked
    uptime: 1456.75
  flow_capture:
  - text: |
      unasked
    uptime: 1456.75
  flow_config:
  - text: |
      unasked
    uptime: 1456.75
  flow_counters:
  - text: |
      unasked
    uptime: 1456.75
  flow_dns:
  - text: |
      unasked
    uptime: 1456.76
  flow_filter:
  - text: |
      unasked
    uptime: 1456.76
  flow_request:
  - text: |
      unasked
    uptime: 1456.76
  flow_route:
  - text: |
      unasked
    uptime: 1456.76
  flow_routing:
  - text: |
      unasked
    uptime: 1456.76
  flow_seen:
  - text: |
      unasked
    uptime: 1456.77
  http:
  - text: |
      unasked
    uptime: 1456.77
  kernel_log:
  - text: |
      dmesg [    0.000000]
      84 741.950849 1410.637598 port225: entered promiscuous mode
    uptime: 1456.77
  kernel_modules:
  - text: |
      vhost_net disabled
      br_netfilter disabled
      tcp_bbr disabled
      sch_fq disabled
      8021q disabled
      bonding disabled
    uptime: 1456.78
  logins:
  - text: "route 198.18.2.222 198.18.2.1 eth0 \n"
    uptime: 1456.81
  net_config:
  - text: "= in 4026532178\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if7: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:dc:4a:b1:ae:af brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n3: eth1@if8: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:d8:3a:95:69:23 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.222/24 scope global eth0\\       valid_lft forever preferred_lft forever\n3: eth1    inet 198.19.2.222/24 scope global eth1\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32765:\tfrom 198.19.2.0/24 lookup 100 proto unspec\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.19.2.221 dev eth1 table 100 proto boot scope global \nunicast 198.19.2.0/24 dev eth1 table 100 proto boot scope link \nunicast default via 198.18.2.2 dev eth0 table main proto boot scope global \nunicast 198.18.2.0/24 dev eth0 table main proto kernel scope link src 198.18.2.222 \nunicast 198.19.2.0/24 dev eth1 table main proto kernel scope link src 198.19.2.222 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.2.222 dev eth0 table local proto kernel scope host src 198.18.2.222 \nbroadcast 198.18.2.255 dev eth0 table local proto kernel scope link src 198.18.2.222 \nlocal 198.19.2.222 dev eth1 table local proto kernel scope host src 198.19.2.222 \nbroadcast 198.19.2.255 dev eth1 table local proto kernel scope link src 198.19.2.222 \ncomplete\n= ipv6 unused\n::1/128\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\n\
      ipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\nipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/eth1/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/eth1/forwarding:0\nipv6/conf/lo/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/eth1/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/eth1/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/eth1/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth1/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/eth1/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/eth1/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/eth1/proxy_arp:0\n\
      ipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/eth1/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/eth1/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n"
    uptime: 1456.93
  net_config_full:
  - text: "= in 4026532178\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if7: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:dc:4a:b1:ae:af brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n3: eth1@if8: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:d8:3a:95:69:23 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.222/24 scope global eth0\\       valid_lft forever preferred_lft forever\n3: eth1    inet 198.19.2.222/24 scope global eth1\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32765:\tfrom 198.19.2.0/24 lookup 100 proto unspec\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.19.2.221 dev eth1 table 100 proto boot scope global \nunicast 198.19.2.0/24 dev eth1 table 100 proto boot scope link \nunicast default via 198.18.2.2 dev eth0 table main proto boot scope global \nunicast 198.18.2.0/24 dev eth0 table main proto kernel scope link src 198.18.2.222 \nunicast 198.19.2.0/24 dev eth1 table main proto kernel scope link src 198.19.2.222 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.2.222 dev eth0 table local proto kernel scope host src 198.18.2.222 \nbroadcast 198.18.2.255 dev eth0 table local proto kernel scope link src 198.18.2.222 \nlocal 198.19.2.222 dev eth1 table local proto kernel scope host src 198.19.2.222 \nbroadcast 198.19.2.255 dev eth1 table local proto kernel scope link src 198.19.2.222 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::dc:4aff:feb1:aeaf/64 scope link \\       valid_lft forever preferred_lft forever\n3: eth1    inet6 fe80::d8:3aff:fe95:6923/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev eth1 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::dc:4aff:feb1:aeaf dev eth0 table local proto kernel scope global metric 0 pref medium\nlocal fe80::d8:3aff:fe95:6923 dev eth1 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\nmulticast ff00::/8 dev eth1 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\n\
      ipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\nipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/eth1/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/eth1/forwarding:0\nipv6/conf/lo/forwarding:0\n\
      ipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/eth1/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/eth1/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/eth1/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth1/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/eth1/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/eth1/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/eth1/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/eth1/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/eth1/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n= offload\nFeatures for eth0:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: off\nlarge-receive-offload: off [fixed]\nFeatures for eth1:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: off\nlarge-receive-offload: off [fixed]\nFeatures for lo:\nrx-checksumming: on [fixed]\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\n"
    uptime: 1456.97
  resolver:
  - text: |
      conf
      ---
    uptime: 1457.02
  route_rules:
  - text: "0:\tfrom all lookup local\n32765:\tfrom 198.19.2.0/24 lookup 100\n32766:\tfrom all lookup main\n32767:\tfrom all lookup default\n\nlocal 7\nmain 3\n100 2\n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.222/24 scope global eth0\\       valid_lft forever preferred_lft forever\n3: eth1    inet 198.19.2.222/24 scope global eth1\\       valid_lft forever preferred_lft forever\nipv6\n0:\tfrom all lookup local\n32766:\tfrom all lookup main\n"
    uptime: 1457.03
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
    uptime: 1457.05
  sysctl_keys:
  - text: ''
    uptime: 1457.12
  unit_details:
  - text: ''
    uptime: 1457.12
  certificates:
  - text: |
      now 1798509673
    uptime: 1459.56
  sysctl_net:
  - text: "in 4026532178\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 1459.56
  packet_filter:
  - text: |
      lost 0 0
      ever 0
    uptime: 1459.56
  forwarding:
  - text: |+
      4026532178 1

    uptime: 1459.56
  next_hops:
  - text: |+
      4026532178 1

    uptime: 1459.56
  nics:
  - text: ''
    uptime: 1459.56
  tracked_flows:
  - text: |
      size 0
    uptime: 1459.56
  container_network:
  - text: |
      none
    uptime: 1459.6
  left_open:
  - text: |
      none
    uptime: 1459.77
  checks:
  - text: |
      error /etc/netdiag/runbooks does not exist
    uptime: 1459.79
  scripts:
  - text: |
      error /etc/netdiag/runbooks does not exist
    uptime: 1459.8
