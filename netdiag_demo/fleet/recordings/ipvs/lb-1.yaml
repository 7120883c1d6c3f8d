host: lb-1
taken: '2026-12-29T02:00:35Z'
root: true
root_reason: ''
host_key: ''
probes:
  bonding:
  - text: |
      none
    uptime: 14.62
  - text: |
      none
    uptime: 32.37
  kernel_tables:
  - text: "4026531840 1\n\nmachine yes\nMemAvailable:      78460 kB\n/proc/net/softnet_stat:0000035b 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000\n/proc/net/stat/arp_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/arp_cache:00000005 00000005 00000000 00000000   00000011 00000007 00000000   00000000         00000000         00000000         00000000       00000000            00000000\n/proc/net/stat/ndisc_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/ndisc_cache:00000009 00000009 00000000 00000001   00000000 00000000 00000000   00000000         00000000         00000000         00000000       00000000            00000000\n/proc/sys/fs/file-nr:51\t0\t11362\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 14.62
  - text: "4026531840 1\n\nmachine yes\nMemAvailable:      80332 kB\n/proc/net/softnet_stat:000005bc 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000 00000000\n/proc/net/stat/arp_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/arp_cache:00000005 00000005 00000000 00000000   00000014 0000000a 00000000   00000000         00000000         00000000         00000000       00000000            00000000\n/proc/net/stat/ndisc_cache:entries  allocs   destroys hash_grows lookups  hits     res_failed rcv_probes_mcast rcv_probes_ucast periodic_gc_runs forced_gc_runs unresolved_discards table_fulls\n/proc/net/stat/ndisc_cache:00000009 00000009 00000000 00000001   00000000 00000000 00000000   00000000         00000000         00000000         00000000       00000000            00000000\n/proc/sys/fs/file-nr:51\t0\t11362\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 35.34
  tcp_ext:
  - text: |
      4026531840 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 1 0 0 209 5 53 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 3 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 6 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 63 0 0 0 0 0 0 0 0 0 0 0 0 0 0 63 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 722345 31684 0 0 0 0 0 814 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates
      /proc/1/net/snmp:Ip: 1 64 814 0 0 97 0 0 573 403 0 0 0 0 0 0 0 0 0
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 565 155 0 0 19 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 8 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutForwDatagrams Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6OutDatagrams Udp6RcvbufErrors Udp6SndbufErrors Udp6InCsumErrors Udp6MemErrors
      /proc/1/net/snmp6:Six: 41 0 0 0 0 21 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 14.62
  - text: |
      4026531840 1

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 1 0 1 0 0 209 23 94 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 24 1 0 0 0 0 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 6 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 143 0 0 0 0 0 0 0 0 0 0 0 0 0 0 145 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 754435 134588 0 0 0 0 0 1413 0 0 0 0
      /proc/1/net/snmp:Ip: 1 64 1413 0 0 306 0 0 661 979 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 4 2 2 1 1 652 245 0 0 22 0
      /proc/1/net/snmp:Udp: 9 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 53 0 0 0 0 27 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 35.79
  keepalived:
  - text: |
      absent
    uptime: 14.62
  - text: |
      absent
    uptime: 36.92
  failing_flows:
  - text: ''
    uptime: 14.62
  - text: |
      read 1
      in 4026531840
      look 41.42
      listener 0.0.0.0 22
      listener :: 22
    uptime: 37.44
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  717361     729    0    0    0     0          0         0    21910     259    0    0    0     0       0          0
      /proc/net/dev:  eth1:    6942     122    0    0    0     0          0         0    11282     158    0    0    0     0       0          0
      /proc/net/dev:   vx0:     544       8    0    0    0     0          0         0      488       7    0    0    0     0       0          0
      /sys/class/net/vx0/carried_by:eth1
      /sys/class/net/eth0/carrier_changes:0
      /sys/class/net/eth0/statistics/rx_missed_errors:0
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/eth1/carrier:1
      /sys/class/net/eth1/carrier_changes:0
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth0/statistics/rx_over_errors:0
      /sys/class/net/eth1/address:02:6e:64:02:01:dd
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth1/operstate:unknown
      /sys/class/net/eth0/statistics/rx_length_errors:0
      /sys/class/net/eth0/operstate:unknown
      /sys/class/net/eth1/queues/tx-0/tx_timeout:0
      /sys/class/net/eth1/mtu:1500
      /sys/class/net/eth0/address:02:6e:64:02:00:dd
      /sys/class/net/vx0/uevent:DEVTYPE=vxlan
      /sys/class/net/vx0/uevent:INTERFACE=vx0
      /sys/class/net/vx0/uevent:IFINDEX=4
      /sys/class/net/eth1/tx_queue_len:1000
      /sys/class/net/lo/flags:0x9
      /sys/class/net/vx0/carrier_changes:0
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth1/statistics/rx_missed_errors:0
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth1/uevent:INTERFACE=eth1
      /sys/class/net/eth1/uevent:IFINDEX=3
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/vx0/address:aa:04:30:7d:30:20
      /sys/class/net/vx0/mtu:1450
      /sys/class/net/eth1/flags:0x1003
      /sys/class/net/lo/carrier:1
      /sys/class/net/vx0/flags:0x1003
      /sys/class/net/eth0/queues/tx-0/tx_timeout:0
      /sys/class/net/vx0/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/eth1/statistics/rx_over_errors:0
      /sys/class/net/eth1/statistics/rx_length_errors:0
      /sys/class/net/vx0/tx_queue_len:1000
      /sys/class/net/eth1/statistics/rx_crc_errors:0
      /sys/class/net/vx0/operstate:unknown
      /sys/class/net/eth0/statistics/rx_crc_errors:0
      /sys/class/net/eth0/mtu:1500
      l /sys/class/net/eth0/device/driver -> uml-vector
      l /sys/class/net/eth1/device/driver -> uml-vector
    uptime: 14.62
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  743825    1218    0    0    0     0          0         0   108730     620    0    0    0     0       0          0
      /proc/net/dev:  eth1:   21874     406    0    0    0     0          0         0    39252     565    0    0    0     0       0          0
      /proc/net/dev:   vx0:     600       9    0    0    0     0          0         0      600       9    0    0    0     0       0          0
      /sys/class/net/vx0/carried_by:eth1
      /sys/class/net/eth0/carrier_changes:0
      /sys/class/net/eth0/statistics/rx_missed_errors:0
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/eth1/carrier:1
      /sys/class/net/eth1/carrier_changes:0
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth0/statistics/rx_over_errors:0
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth1/operstate:unknown
      /sys/class/net/eth0/statistics/rx_length_errors:0
      /sys/class/net/eth0/operstate:unknown
      /sys/class/net/eth1/queues/tx-0/tx_timeout:0
      /sys/class/net/eth1/mtu:1500
      /sys/class/net/vx0/uevent:DEVTYPE=vxlan
      /sys/class/net/vx0/uevent:INTERFACE=vx0
      /sys/class/net/vx0/uevent:IFINDEX=4
      /sys/class/net/eth1/tx_queue_len:1000
      /sys/class/net/lo/flags:0x9
      /sys/class/net/vx0/carrier_changes:0
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth1/statistics/rx_missed_errors:0
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth1/uevent:INTERFACE=eth1
      /sys/class/net/eth1/uevent:IFINDEX=3
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/vx0/mtu:1450
      /sys/class/net/eth1/flags:0x1003
      /sys/class/net/lo/carrier:1
      /sys/class/net/vx0/flags:0x1003
      /sys/class/net/eth0/queues/tx-0/tx_timeout:0
      /sys/class/net/vx0/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/eth1/statistics/rx_over_errors:0
      /sys/class/net/eth1/statistics/rx_length_errors:0
      /sys/class/net/vx0/tx_queue_len:1000
      /sys/class/net/eth1/statistics/rx_crc_errors:0
      /sys/class/net/vx0/operstate:unknown
      /sys/class/net/eth0/statistics/rx_crc_errors:0
      /sys/class/net/eth0/mtu:1500
    uptime: 41.53
  sockstat:
  - text: "4026531840 1\n\n/proc/1/net/sockstat:sockets: used 8\n/proc/1/net/sockstat:TCP: inuse 2 orphan 0 tw 0 alloc 3 mem 0\n/proc/1/net/sockstat:UDP: inuse 1 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 9\n/proc/meminfo:MemTotal:         113840 kB\n/proc/meminfo:MemAvailable:      78460 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t894560\n/proc/sys/net/ipv4/tcp_mem:1308\t1747\t2616\n/proc/sys/net/ipv4/udp_mem:2619\t3494\t5238\n/proc/sys/net/ipv4/tcp_max_orphans:2048\nkernel 6.1.176\npage 3488 872\n"
    uptime: 14.62
  - text: |
      4026531840 1

      /proc/1/net/sockstat:sockets: used 8
      /proc/1/net/sockstat:TCP: inuse 2 orphan 0 tw 0 alloc 3 mem 0
      /proc/1/net/sockstat:UDP: inuse 1 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 9
    uptime: 43.36
  tcp_retransmits:
  - text: |+
      4026531840 1

    uptime: 14.62
  - text: |+
      4026531840 1

    uptime: 43.89
  udp_sockets:
  - text: |+
      4026531840 1

    uptime: 14.62
  - text: |+
      4026531840 1

    uptime: 44.35
  container_engine:
  - text: ''
    uptime: 14.62
  kube_proxy:
  - text: |
      absent
    uptime: 14.62
  silent_peers:
  - text: |
      read 1
    uptime: 14.62
  routes:
  - text: |
      4026531840 1

      /proc/1/net/route:eth0 00000000 020212C6 0003 0 00000000 0
      /proc/1/net/route:vx0
      /proc/1/net/route:eth1
      /proc/1/net/route:Iface
    uptime: 14.62
  host_addresses:
  - text: |
      4026531840 1

      /proc/1/net/fib_trie:10.175.97.1
      /proc/1/net/fib_trie:198.18.2.220
      /proc/1/net/fib_trie:198.18.2.221
      /proc/1/net/fib_trie:198.19.2.221

      lo 00:00:00:00:00:00
      eth1 02:59:c9:6b:5b:81
      eth0 02:9b:3d:5e:68:91
      vx0 02:bc:09:6b:fe:2f
    uptime: 14.62
  identity:
  - text: |
      hostname=lb-1
      kernel=6.1.176
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 679 102 39 662 0 0 0 0 0 0
      btime 1798509624
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 14.62
  keepalived_log:
  - text: |
      absent
    uptime: 14.62
  ports:
  - text: |+
      4026531840 1

    uptime: 14.62
  programs:
  - text: "programs 8\nuser 0 root\nuser 900 netdiag\nrun 1 224 1218 1218 1024 900\t\tsh\nrun 8 1 8 1414 1024 0\t\tsh\nrun 1 235 1394 1394 1024 0\t\ttimeout\nrun 1 223 1202 1202 1024 900\t\tsshd\nrun 2 214 376 1141 1024 0\t\tsshd\nrun 1 225 1227 1227 1024 0\t\tsudo\nrun 1 186 160 160 1024 0\t\tpython3.11\nrun 1 237 1399 1399 1024 0\t\thead\n"
    uptime: 14.62
  rp_filter:
  - text: |
      in 4026531840
      lo/rp_filter:0
      vx0/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      eth1/rp_filter:0
      eth0/rp_filter:0
    uptime: 14.62
  veths:
  - text: |+
      4026531840 1


    uptime: 14.62
  vhost:
  - text: |
      absent
    uptime: 14.62
  unix_queues:
  - text: ''
    uptime: 14.62
  - text: ''
    uptime: 31.6
  - text: ''
    uptime: 44.64
  listen_queues:
  - text: |
      in 4026531840
      0      128    0.0.0.0:22 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22    [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 15.15
  - text: ''
    uptime: 31.28
  - text: ''
    uptime: 32.05
  ipvs:
  - text: "4026531840 1 53\n\n/proc/1/net/ip_vs:IP Virtual Server version 1.2.1 (size=4096)\n/proc/1/net/ip_vs:TCP  C61202DC:1F90 rr  \n/proc/1/net/ip_vs:  -> 0AAF6104:0050      Masq    1      0          0         \n/proc/1/net/ip_vs:  -> C61302DF:0050      Masq    1      0          0         \n/proc/1/net/ip_vs:TCP  C61202DC:18EB rr  \n/proc/1/net/ip_vs:  -> C61302DF:1F40      Masq    1      0          25        \n/proc/1/net/ip_vs:  -> C61302DE:18EB      Masq    1      1          25        \n/proc/1/net/ip_vs:TCP  C61202DC:0050 rr  \n/proc/1/net/ip_vs:  -> C61302DF:0050      Masq    1      0          0         \n/proc/1/net/ip_vs:  -> C61302DE:0050      Masq    1      0          0         \n\nconn 1 TCP C61202DC 18EB C61302DF 1F40 CLOSE 25\nconn 1 TCP C61202DC 18EB C61302DE 18EB TIME_WAIT 26\ntotal 1 2E 8A 5D 1D78 1312\ntimeout 1 Timeout (tcp tcpfin udp): 900 120 300\nsysctl 1 conn_reuse_mode 1\nsysctl 1 conntrack 0\nsysctl 1 expire_nodest_conn 0\nsysctl 1 expire_quiescent_template 0\nlocal 1 10.175.97.1\nlocal 1 127.0.0.0/8\nlocal 1 127.0.0.1\nlocal 1 198.18.2.220\nlocal 1 198.18.2.221\nlocal 1 198.19.2.221\nlocal 1 ::1\nlocal 1 fe80::9b:3dff:fe5e:6891\nlocal 1 fe80::59:c9ff:fe6b:5b81\nlocal 1 fe80::bc:9ff:fe6b:fe2f\nconnect 1 C61202DC:18EB C61302DF:1F40 refused\nconnect 1 C61202DC:18EB C61302DE:18EB accepted\n"
    uptime: 15.5
  - text: "4026531840 1 48\n\n/proc/1/net/ip_vs:IP Virtual Server version 1.2.1 (size=4096)\n/proc/1/net/ip_vs:TCP  C61202DC:1F90 rr  \n/proc/1/net/ip_vs:  -> 0AAF6104:0050      Masq    1      0          0         \n/proc/1/net/ip_vs:  -> C61302DF:0050      Masq    1      0          0         \n/proc/1/net/ip_vs:TCP  C61202DC:18EB rr  \n/proc/1/net/ip_vs:  -> C61302DF:1F40      Masq    1      0          24        \n/proc/1/net/ip_vs:  -> C61302DE:18EB      Masq    1      0          69        \n/proc/1/net/ip_vs:TCP  C61202DC:0050 rr  \n/proc/1/net/ip_vs:  -> C61302DF:0050      Masq    1      0          0         \n/proc/1/net/ip_vs:  -> C61302DE:0050      Masq    1      0          0         \n\nconn 1 TCP C61202DC 18EB C61302DF 1F40 CLOSE 25\nconn 1 TCP C61202DC 18EB C61302DE 18EB TIME_WAIT 70\ntotal 1 87 193 112 5614 3822\nconnect 1 C61202DC:18EB C61302DF:1F40 refused\nconnect 1 C61202DC:18EB C61302DE:18EB accepted\n"
    uptime: 33.44
  qdisc:
  - text: "in 4026531840\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc pfifo_fast 0: dev eth0 root refcnt 2 bands 3 priomap 1 2 2 2 1 2 0 0 1 1 1 1 1 1 1 1\n Sent 36566 bytes 293 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc pfifo_fast 0: dev eth1 root refcnt 2 bands 3 priomap 1 2 2 2 1 2 0 0 1 1 1 1 1 1 1 1\n Sent 14290 bytes 201 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev vx0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\ndefault_qdisc pfifo_fast\n"
    uptime: 17.25
  - text: "in 4026531840\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc pfifo_fast 0: dev eth0 root refcnt 2 bands 3 priomap 1 2 2 2 1 2 0 0 1 1 1 1 1 1 1 1\n Sent 115622 bytes 659 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc pfifo_fast 0: dev eth1 root refcnt 2 bands 3 priomap 1 2 2 2 1 2 0 0 1 1 1 1 1 1 1 1\n Sent 41312 bytes 595 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev vx0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\ndefault_qdisc pfifo_fast\n"
    uptime: 43.69
  units:
  - text: "way process 230 (sh) S 229 224 224 0 -1 4194624 525 425 0 3 16 1 14 0 39 19 1 0 1361 6844416 1163 18446744073709551615 365788061696 365788138425 548675763536 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 365788167728 365788172864 365788188672 548675763983 548675763986 548675763986 548675764204 0 \nway process 229 (sh) S 226 224 224 0 -1 4194368 771 0 0 0 22 2 0 0 20 0 1 0 1337 6066176 902 18446744073709551615 365788061696 365788138425 548675763536 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 365788167728 365788172864 365788188672 548675763983 548675763986 548675763986 548675764204 0 \nway process 226 (sh) S 225 224 224 0 -1 4194560 2133 284 0 2 51 1 3 1 20 0 1 0 1241 3403776 591 18446744073709551615 365788061696 365788138425 548675763536 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 365788167728 365788172864 365788188672 548675763983 548675763986 548675763986 548675764204 0 \nway process 225 (sudo) S 224 224 224 0 -1 4194560 653 0 28 0 15 0 0 0 20 0 1 0 1227 7000064 1080 18446744073709551615 365788069888 365788254865 548678180144 0 0 0 0 0 134969863 1 0 0 17 0 0 0 0 0 0 365788318480 365788328696 365788344320 548678180604 548678180615 548678180615 548678180842 0 \nway process 224 (sh) S 223 224 224 0 -1 4194560 421 0 0 0 7 1 0 0 20 0 1 0 1218 2625536 398 18446744073709551615 365788061696 365788138425 548675624272 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 365788167728 365788172864 365788188672 548675624718 548675624735 548675624735 548675624944 0 \nway process 223 (sshd) S 221 221 221 0 -1 4194624 1768 0 2 0 50 2 0 0 20 0 1 0 1202 18055168 1611 18446744073709551615 365788098560 365788943245 548677504352 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548677504803 548677504827 548677504827 548677505001 0 \nway process 221 (sshd) S 214 221 221 0 -1 4194560 1551 781 5 7 34 3 20 1 20 0 1 0 1141 17043456 2438 18446744073709551615 365788098560 365788943245 548677504352 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548677504803 548677504827 548677504827 548677505001 0 \nway process 214 (sshd) S 1 0 0 0 -1 4194560 1263 1381 91 1 41 0 34 2 20 0 1 0 376 15798272 2223 18446744073709551615 365788098560 365788943245 548675464544 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548675464998 548675465019 548675465019 548675465193 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 381 6511 25 207 23 3 200 2 20 0 1 0 8 2625536 399 18446744073709551615 365788061696 365788138425 548680494432 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 365788167728 365788172864 365788188672 548680494874 548680494914 548680494914 548680495088 0 \nway connection 198.18.2.1 57750 198.18.2.221 22\nway netns 4026531840\nmanager sysv\n---\nway route 198.18.2.1 from 198.18.2.221 dev eth0 uid 0 \\    cache \n"
    uptime: 17.42
  netns:
  - text: "total 1 own 4026531840 \nunread \n4026531840 1 53\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 381 6511 25 207 23 3 200 2 20 0 1 0 8 2625536 399 18446744073709551615 365788061696 365788138425 548680494432 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 365788167728 365788172864 365788188672 548680494874 548680494914 548680494914 548680495088 0\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 381 6511 25 207 23 3 200 2 20 0 1 0 8 2625536 399 18446744073709551615 365788061696 365788138425 548680494432 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 365788167728 365788172864 365788188672 548680494874 548680494914 548680494914 548680495088 0\n/proc/self/status:CapEff:\t000001ffffffffff\n\n\n"
    uptime: 17.72
  socket_fds:
  - text: "unwalked 0\ndetached 0\ntuns 0\nlost 0\ntotal 9\nholds 214 unread=2\nholds 223 unread=3\nholds 225 unread=1\nholds 221 unread=3\n\n/proc/214/stat:214 (sshd) S 1 0 0 0 -1 4194560 1263 1381 91 1 41 0 34 2 20 0 1 0 376 15798272 2223 18446744073709551615 365788098560 365788943245 548675464544 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548675464998 548675465019 548675465019 548675465193 0\n/proc/214/limits:Max open files            1024                 4096                 files     \n/proc/214/cgroup:0::/\n/proc/223/stat:223 (sshd) S 221 221 221 0 -1 4194624 1768 0 2 0 51 2 0 0 20 0 1 0 1202 18055168 1611 18446744073709551615 365788098560 365788943245 548677504352 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548677504803 548677504827 548677504827 548677505001 0\n/proc/223/limits:Max open files            1024                 4096                 files     \n/proc/223/cgroup:0::/\n/proc/225/stat:225 (sudo) S 224 224 224 0 -1 4194560 653 0 28 0 15 0 0 0 20 0 1 0 1227 7000064 1080 18446744073709551615 365788069888 365788254865 548678180144 0 0 0 0 0 134969863 1 0 0 17 0 0 0 0 0 0 365788318480 365788328696 365788344320 548678180604 548678180615 548678180615 548678180842 0\n/proc/225/limits:Max open files            1024                 4096                 files     \n/proc/225/cgroup:0::/\n/proc/221/stat:221 (sshd) S 214 221 221 0 -1 4194560 1551 781 5 7 34 3 20 1 20 0 1 0 1141 17043456 2438 18446744073709551615 365788098560 365788943245 548677504352 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 365789296496 365789312656 365789335552 548677504803 548677504827 548677504827 548677505001 0\n/proc/221/limits:Max open files            1024                 4096                 files     \n/proc/221/cgroup:0::/\n\ndr-x------ 2 0 0 0 Dec 29 02:00 /proc/214/fd\nlrwxrwxrwx 1 0 0 0 Dec 29 02:00 /proc/214/ns/net -> net:[4026531840]\ndr-x------ 2 0 0 0 Dec 29 02:00 /proc/221/fd\nlrwxrwxrwx 1 0 0 0 Dec 29 02:00 /proc/221/ns/net -> net:[4026531840]\ndr-x------ 2 0 0 0 Dec 29 02:00 /proc/223/fd\nlrwxrwxrwx 1 0 0 0 Dec 29 02:00 /proc/223/ns/net -> net:[4026531840]\ndr-x------ 2 0 0 0 Dec 29 02:00 /proc/225/fd\nlrwxrwxrwx 1 0 0 0 Dec 29 02:00 /proc/225/ns/net -> net:[4026531840]\n"
    uptime: 17.85
  acceptors:
  - text: |
      none
    uptime: 18.43
  addresses:
  - text: |
      4026531840 1

      /proc/1/net/if_inet6:

      via eth0 020212C6 02:9b:3d:5e:68:91
      198.18.2.1       0x1         0x2         02:9b:3c:31:7b:70     *        eth0
      198.18.2.225     0x1         0x2         02:ce:96:ff:84:a7     *        eth0

      2: eth0    inet 198.18.2.221/24 scope global eth0\       valid_lft forever preferred_lft forever
      2: eth0    inet 198.18.2.220/32 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 18.44
  clock:
  - text: |
      now 1798509643
      clocksource timer
      daemon none
    uptime: 18.57
  container_runtime:
  - text: |
      client curl
    uptime: 18.67
  endpoints:
  - text: |
      unasked this host has no kubeconfig that can be read
    uptime: 19.35
  expected_paths:
  - text: |
      unasked
    uptime: 19.5
  flow_arp:
  - text: |
      unasked
    uptime: 19.56
  flow_attempts:
  - text: |
      unasked
    uptime: 19.6
  flow_capture:
  - text: |
      unasked
    uptime: 19.65
  flow_config:
  - text: |
      unasked
    uptime: 19.71
  flow_counters:
  - text: |
      unasked
    uptime: 19.77
  flow_dns:
  - text: |
      unasked
    uptime: 19.81
  flow_filter:
  - text: |
      unasked
    uptime: 19.86
  flow_request:
  - text: |
      unasked
    uptime: 19.9
  flow_route:
  - text: |
      unasked
    uptime: 19.95
  flow_routing:
  - text: |
      unasked
    uptime: 20.0
  flow_seen:
  - text: |
      unasked
    uptime: 20.04
  http:
  - text: |
      unasked
    uptime: 20.07
  kernel_log:
  - text: "dmesg \n"
    uptime: 20.13
  kernel_modules:
  - text: |
      vhost_net missing
      br_netfilter loadable
      tcp_bbr loadable
      sch_fq loadable
      8021q loadable
      bonding loadable
    uptime: 20.34
  logins:
  - text: "route 198.18.2.221 198.18.2.1 eth0 \n"
    uptime: 22.09
  net_config:
  - text: "= in 4026531840\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc pfifo_fast state UNKNOWN mode DEFAULT group default qlen 1000\\    link/ether 02:9b:3d:5e:68:91 brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 1500 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 65536 tso_max_segs 65535 gro_max_size 65536 parentbus platform parentdev uml-vector.0 \n3: eth1: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc pfifo_fast state UNKNOWN mode DEFAULT group default qlen 1000\\    link/ether 02:59:c9:6b:5b:81 brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 1500 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 65536 tso_max_segs 65535 gro_max_size 65536 parentbus platform parentdev uml-vector.1 \n4: vx0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1450 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/ether 02:bc:09:6b:fe:2f brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    vxlan id 77 remote 198.19.2.224 local 198.19.2.221 dev eth1 srcport 0 0 dstport 4789 ttl auto ageing 300 udpcsum noudp6zerocsumtx noudp6zerocsumrx addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 65536 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.221/24 scope global eth0\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.220/32 scope global eth0\\       valid_lft forever preferred_lft forever\n3: eth1    inet 198.19.2.221/24 scope global eth1\\       valid_lft forever preferred_lft forever\n4: vx0    inet 10.175.97.1/24 scope global vx0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.18.2.2 dev eth0 table main proto boot scope global \nunicast 10.175.97.0/24 dev vx0 table main proto kernel scope link src 10.175.97.1 \nunicast 198.18.2.0/24 dev eth0 table main proto kernel scope link src 198.18.2.221 \nunicast 198.19.2.0/24 dev eth1 table main proto kernel scope link src 198.19.2.221 \nlocal 10.175.97.1 dev vx0 table local proto kernel scope host src 10.175.97.1 \nbroadcast 10.175.97.255 dev vx0 table local proto kernel scope link src 10.175.97.1 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.2.220 dev eth0 table local proto kernel scope host src 198.18.2.220 \nlocal 198.18.2.221 dev eth0 table local proto kernel scope host src 198.18.2.221 \nbroadcast 198.18.2.255 dev eth0 table local proto kernel scope link src 198.18.2.221 \nlocal 198.19.2.221 dev eth1 table local proto kernel scope host src 198.19.2.221 \nbroadcast 198.19.2.255 dev eth1 table local proto kernel scope link src 198.19.2.221 \ncomplete\n= ipv6 unused\n::1/128\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:212992\ncore/wmem_default:212992\ncore/wmem_max:212992\ncore/netdev_budget:300\ncore/netdev_budget_usecs:20000\ncore/netdev_max_backlog:1000\ncore/default_qdisc:pfifo_fast\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:1\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\n\
      ipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno cubic\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno cubic\nipv4/tcp_available_ulp:\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_slack_ns:100000\nipv4/tcp_congestion_control:cubic\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ehash_entries:4096\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:1048576\nipv4/tcp_low_latency:0\nipv4/tcp_max_orphans:2048\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:128\nipv4/tcp_max_tw_buckets:2048\nipv4/tcp_mem:1308\t1747\t2616\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t894560\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t894560\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_early_demux:1\nipv4/udp_l3mdev_accept:0\nipv4/udp_mem:2619\t3494\t5238\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv4/vs/am_droprate:10\nipv4/vs/amemthresh:1024\nipv4/vs/backup_only:0\nipv4/vs/cache_bypass:0\nipv4/vs/conn_reuse_mode:1\nipv4/vs/conntrack:0\nipv4/vs/debug_level:0\nipv4/vs/drop_entry:0\nipv4/vs/drop_packet:0\nipv4/vs/expire_nodest_conn:0\nipv4/vs/expire_quiescent_template:0\nipv4/vs/ignore_tunneled:0\nipv4/vs/nat_icmp_send:0\nipv4/vs/pmtu_disc:1\nipv4/vs/run_estimation:1\nipv4/vs/schedule_icmp:0\nipv4/vs/secure_tcp:0\nipv4/vs/sloppy_sctp:0\nipv4/vs/sloppy_tcp:0\nipv4/vs/snat_reroute:1\nipv4/vs/sync_persist_mode:0\nipv4/vs/sync_ports:1\nipv4/vs/sync_qlen_max:873\nipv4/vs/sync_refresh_period:0\nipv4/vs/sync_retries:0\nipv4/vs/sync_sock_size:0\nipv4/vs/sync_threshold:3\t50\nipv4/vs/sync_version:1\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:1024\nnetfilter/nf_conntrack_max:1024\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/neigh/default/gc_thresh1:128\nipv4/neigh/default/gc_thresh2:512\nipv4/neigh/default/gc_thresh3:1024\nipv6/neigh/default/gc_thresh1:128\nipv6/neigh/default/gc_thresh2:512\nipv6/neigh/default/gc_thresh3:1024\nipv4/conf/all/forwarding:1\nipv4/conf/default/forwarding:1\nipv4/conf/eth0/forwarding:1\nipv4/conf/eth1/forwarding:1\n\
      ipv4/conf/lo/forwarding:1\nipv4/conf/vx0/forwarding:1\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/eth1/forwarding:0\nipv6/conf/lo/forwarding:0\nipv6/conf/vx0/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/eth1/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/vx0/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/eth1/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/vx0/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/eth1/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/vx0/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth1/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/vx0/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/eth1/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/vx0/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/eth1/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/vx0/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/eth1/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/vx0/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/eth1/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/vx0/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/eth1/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/vx0/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n"
    uptime: 23.81
  net_config_full:
  - text: "= in 4026531840\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc pfifo_fast state UNKNOWN mode DEFAULT group default qlen 1000\\    link/ether 02:9b:3d:5e:68:91 brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 1500 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 65536 tso_max_segs 65535 gro_max_size 65536 parentbus platform parentdev uml-vector.0 \n3: eth1: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc pfifo_fast state UNKNOWN mode DEFAULT group default qlen 1000\\    link/ether 02:59:c9:6b:5b:81 brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 1500 addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 65536 tso_max_segs 65535 gro_max_size 65536 parentbus platform parentdev uml-vector.1 \n4: vx0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1450 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/ether 02:bc:09:6b:fe:2f brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    vxlan id 77 remote 198.19.2.224 local 198.19.2.221 dev eth1 srcport 0 0 dstport 4789 ttl auto ageing 300 udpcsum noudp6zerocsumtx noudp6zerocsumrx addrgenmode eui64 numtxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 65536 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.221/24 scope global eth0\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.2.220/32 scope global eth0\\       valid_lft forever preferred_lft forever\n3: eth1    inet 198.19.2.221/24 scope global eth1\\       valid_lft forever preferred_lft forever\n4: vx0    inet 10.175.97.1/24 scope global vx0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.18.2.2 dev eth0 table main proto boot scope global \nunicast 10.175.97.0/24 dev vx0 table main proto kernel scope link src 10.175.97.1 \nunicast 198.18.2.0/24 dev eth0 table main proto kernel scope link src 198.18.2.221 \nunicast 198.19.2.0/24 dev eth1 table main proto kernel scope link src 198.19.2.221 \nlocal 10.175.97.1 dev vx0 table local proto kernel scope host src 10.175.97.1 \nbroadcast 10.175.97.255 dev vx0 table local proto kernel scope link src 10.175.97.1 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.2.220 dev eth0 table local proto kernel scope host src 198.18.2.220 \nlocal 198.18.2.221 dev eth0 table local proto kernel scope host src 198.18.2.221 \nbroadcast 198.18.2.255 dev eth0 table local proto kernel scope link src 198.18.2.221 \nlocal 198.19.2.221 dev eth1 table local proto kernel scope host src 198.19.2.221 \nbroadcast 198.19.2.255 dev eth1 table local proto kernel scope link src 198.19.2.221 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::9b:3dff:fe5e:6891/64 scope link \\       valid_lft forever preferred_lft forever\n3: eth1    inet6 fe80::59:c9ff:fe6b:5b81/64 scope link \\       valid_lft forever preferred_lft forever\n4: vx0    inet6 fe80::bc:9ff:fe6b:fe2f/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev eth1 table main proto kernel scope global metric 256 pref\
      \ medium\nunicast fe80::/64 dev vx0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::9b:3dff:fe5e:6891 dev eth0 table local proto kernel scope global metric 0 pref medium\nlocal fe80::59:c9ff:fe6b:5b81 dev eth1 table local proto kernel scope global metric 0 pref medium\nlocal fe80::bc:9ff:fe6b:fe2f dev vx0 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\nmulticast ff00::/8 dev eth1 table local proto kernel scope global metric 256 pref medium\nmulticast ff00::/8 dev vx0 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:212992\ncore/wmem_default:212992\ncore/wmem_max:212992\ncore/netdev_budget:300\ncore/netdev_budget_usecs:20000\ncore/netdev_max_backlog:1000\ncore/default_qdisc:pfifo_fast\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:1\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno cubic\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno cubic\nipv4/tcp_available_ulp:\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_slack_ns:100000\nipv4/tcp_congestion_control:cubic\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ehash_entries:4096\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:1048576\nipv4/tcp_low_latency:0\nipv4/tcp_max_orphans:2048\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:128\nipv4/tcp_max_tw_buckets:2048\nipv4/tcp_mem:1308\t1747\t2616\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t894560\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t894560\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_early_demux:1\nipv4/udp_l3mdev_accept:0\nipv4/udp_mem:2619\t3494\t5238\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv4/vs/am_droprate:10\nipv4/vs/amemthresh:1024\nipv4/vs/backup_only:0\nipv4/vs/cache_bypass:0\nipv4/vs/conn_reuse_mode:1\nipv4/vs/conntrack:0\nipv4/vs/debug_level:0\nipv4/vs/drop_entry:0\nipv4/vs/drop_packet:0\nipv4/vs/expire_nodest_conn:0\nipv4/vs/expire_quiescent_template:0\nipv4/vs/ignore_tunneled:0\nipv4/vs/nat_icmp_send:0\nipv4/vs/pmtu_disc:1\nipv4/vs/run_estimation:1\nipv4/vs/schedule_icmp:0\nipv4/vs/secure_tcp:0\nipv4/vs/sloppy_sctp:0\nipv4/vs/sloppy_tcp:0\nipv4/vs/snat_reroute:1\nipv4/vs/sync_persist_mode:0\n\
      ipv4/vs/sync_ports:1\nipv4/vs/sync_qlen_max:873\nipv4/vs/sync_refresh_period:0\nipv4/vs/sync_retries:0\nipv4/vs/sync_sock_size:0\nipv4/vs/sync_threshold:3\t50\nipv4/vs/sync_version:1\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:1024\nnetfilter/nf_conntrack_max:1024\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/neigh/default/gc_thresh1:128\nipv4/neigh/default/gc_thresh2:512\nipv4/neigh/default/gc_thresh3:1024\nipv6/neigh/default/gc_thresh1:128\nipv6/neigh/default/gc_thresh2:512\nipv6/neigh/default/gc_thresh3:1024\nipv4/conf/all/forwarding:1\nipv4/conf/default/forwarding:1\nipv4/conf/eth0/forwarding:1\nipv4/conf/eth1/forwarding:1\nipv4/conf/lo/forwarding:1\nipv4/conf/vx0/forwarding:1\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/eth1/forwarding:0\nipv6/conf/lo/forwarding:0\nipv6/conf/vx0/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/eth1/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/vx0/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/eth1/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/vx0/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/eth1/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/vx0/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/default/arp_filter:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth1/arp_filter:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/vx0/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/eth1/arp_ignore:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/vx0/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/eth1/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/vx0/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/eth1/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/vx0/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/eth1/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/vx0/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/eth1/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/vx0/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n= offload\nFeatures for eth0:\nrx-checksumming: on [fixed]\ntx-checksumming: on\ntcp-segmentation-offload: off\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\nFeatures for eth1:\nrx-checksumming: on [fixed]\ntx-checksumming: on\ntcp-segmentation-offload: off\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\nFeatures for lo:\nrx-checksumming: on [fixed]\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\nFeatures for vx0:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload:\
      \ on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\n"
    uptime: 25.55
  resolver:
  - text: |
      conf
      ---
    uptime: 27.29
  route_rules:
  - text: "0:\tfrom all lookup local\n32766:\tfrom all lookup main\n32767:\tfrom all lookup default\nipv6\n0:\tfrom all lookup local\n32766:\tfrom all lookup main\n"
    uptime: 27.93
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
      late nf_conntrack
      late ip_vs
      writable
      end
    uptime: 28.75
  sysctl_keys:
  - text: ''
    uptime: 30.54
  unit_details:
  - text: ''
    uptime: 30.99
  certificates:
  - text: |
      now 1798509657
    uptime: 32.75
  container_network:
  - text: |
      none
    uptime: 33.19
  sysctl_net:
  - text: "in 4026531840\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/netdev_budget:300\n/proc/sys/net/core/netdev_budget_usecs:20000\n/proc/sys/net/core/netdev_max_backlog:1000\n/proc/sys/net/core/rmem_max:212992\n/proc/sys/net/core/wmem_max:212992\n/proc/sys/net/ipv4/ip_forward:1\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_orphans:2048\n/proc/sys/net/ipv4/tcp_max_syn_backlog:128\n/proc/sys/net/ipv4/tcp_max_tw_buckets:2048\n/proc/sys/net/ipv4/tcp_mem:1308\t1747\t2616\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t894560\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t894560\n/proc/sys/net/ipv4/udp_mem:2619\t3494\t5238\n/proc/sys/net/ipv4/vs/expire_nodest_conn:0\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv4/neigh/default/gc_thresh1:128\n/proc/sys/net/ipv4/neigh/default/gc_thresh2:512\n/proc/sys/net/ipv4/neigh/default/gc_thresh3:1024\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/ipv6/neigh/default/gc_thresh1:128\n/proc/sys/net/ipv6/neigh/default/gc_thresh2:512\n/proc/sys/net/ipv6/neigh/default/gc_thresh3:1024\n/proc/sys/net/netfilter/nf_conntrack_buckets:1024\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:1024\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 34.88
  packet_filter:
  - text: |
      lost 0 0
    uptime: 36.25
  forwarding:
  - text: |+
      4026531840 1

    uptime: 41.94
  left_open:
  - text: |
      none
    uptime: 42.31
  next_hops:
  - text: |+
      4026531840 1

    uptime: 42.54
  nics:
  - text: ''
    uptime: 42.96
  tracked_flows:
  - text: |
      size 0
    uptime: 44.12
  checks:
  - text: |
      error /etc/netdiag/runbooks does not exist
    uptime: 44.92
  scripts:
  - text: |
      error /etc/netdiag/runbooks does not exist
    uptime: 45.18
