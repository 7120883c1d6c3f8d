host: director
taken: '2026-12-28T04:37:44Z'
root: true
root_reason: ''
host_key: ''
probes:
  tcp_ext:
  - text: |
      4026532366 1
      4026532563 24

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 2016 2016 0 0 0 0 0 24 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 2 64 24 0 0 0 0 0 24 24 0 0 0 0 0 0 0 0 0 24
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 24 0 0 0 0 0 0 0 24 0 0 0 0 0 24 0 0 0 0 0 0 0 0 0 24 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutForwDatagrams Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6OutDatagrams Udp6RcvbufErrors Udp6SndbufErrors Udp6InCsumErrors Udp6MemErrors
      /proc/1/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/24/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/24/net/netstat:IpExt: 0 0 0 0 0 0 2016 2016 0 0 0 0 0 24 0 0 0 0
      /proc/24/net/snmp:Ip: 2 64 24 0 0 0 0 0 24 24 0 0 0 0 0 0 0 0 0 24
      /proc/24/net/snmp:Icmp: 24 0 0 0 0 0 0 0 0 24 0 0 0 0 24 0 0 0 0 0 0 0 0 24 0 0 0 0 0
      /proc/24/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      /proc/24/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/24/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 853.59
  - text: |
      4026532366 1
      4026532563 24

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 2856 2856 0 0 0 0 0 34 0 0 0 0
      /proc/1/net/snmp:Ip: 2 64 34 0 0 0 0 0 34 34 0 0 0 0 0 0 0 0 0 34
      /proc/1/net/snmp:Icmp: 34 0 0 0 0 0 0 0 34 0 0 0 0 0 34 0 0 0 0 0 0 0 0 0 34 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/24/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/24/net/netstat:IpExt: 0 0 0 0 0 0 2856 2856 0 0 0 0 0 34 0 0 0 0
      /proc/24/net/snmp:Ip: 2 64 34 0 0 0 0 0 34 34 0 0 0 0 0 0 0 0 0 34
      /proc/24/net/snmp:Icmp: 34 0 0 0 0 0 0 0 0 34 0 0 0 0 34 0 0 0 0 0 0 0 0 34 0 0 0 0 0
      /proc/24/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      /proc/24/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/24/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 856.58
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:    a0:    2338      25    0    0    0     0          0         0      182       3    0    0    0     0       0          0
      /proc/net/dev:    b0:     182       3    0    0    0     0          0         0     2338      25    0    0    0     0       0          0
      /sys/class/net/a0/uevent:INTERFACE=a0
      /sys/class/net/a0/uevent:IFINDEX=2
      /sys/class/net/a0/flags:0x1003
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/b0/carrier_changes:2
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/a0/carrier:1
      /sys/class/net/lo/mtu:65536
      /sys/class/net/b0/carrier:1
      /sys/class/net/b0/uevent:INTERFACE=b0
      /sys/class/net/b0/uevent:IFINDEX=3
      /sys/class/net/a0/mtu:1500
      /sys/class/net/lo/flags:0x9
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/b0/mtu:1500
      /sys/class/net/a0/carrier_changes:2
      /sys/class/net/lo/carrier:1
      /sys/class/net/b0/flags:0x1003
      /sys/class/net/b0/tx_queue_len:1000
      /sys/class/net/a0/tx_queue_len:1000
      /sys/class/net/a0/operstate:up
      /sys/class/net/b0/operstate:up
    uptime: 853.59
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:    a0:    3318      35    0    0    0     0          0         0      182       3    0    0    0     0       0          0
      /proc/net/dev:    b0:     182       3    0    0    0     0          0         0     3318      35    0    0    0     0       0          0
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/b0/carrier_changes:2
      /sys/class/net/a0/carrier_changes:2
    uptime: 856.58
  container_engine:
  - text: ''
    uptime: 853.59
  routes:
  - text: |
      4026532366 1
      4026532563 24

      /proc/1/net/route:b0 00000000 0238A40A 0003 0 00000000 0
      /proc/1/net/route:a0
      /proc/1/net/route:Iface
      /proc/24/net/route:a1
      /proc/24/net/route:b1
      /proc/24/net/route:Iface
    uptime: 853.59
  rp_filter:
  - text: |
      in 4026532366
      a0/rp_filter:1
      lo/rp_filter:0
      all/rp_filter:2
      default/rp_filter:0
      b0/rp_filter:0
    uptime: 853.59
  units:
  - text: "way process 35 (sh) S 34 30 30 0 -1 4194368 85 60 0 0 0 0 0 0 39 19 1 0 85358 3301376 399 18446744073709551615 94516149329920 94516149406649 140721884907616 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94516149435952 94516149441088 94516699193344 140721884912060 140721884912063 140721884912063 140721884913644 0 \nway process 34 (sh) S 30 30 30 0 -1 4194368 109 0 0 0 0 0 0 0 20 0 1 0 85358 3031040 260 18446744073709551615 94516149329920 94516149406649 140721884907616 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94516149435952 94516149441088 94516699193344 140721884912060 140721884912063 140721884912063 140721884913644 0 \nway process 30 (sh) S 27 30 30 0 -1 4194304 155 124 0 0 0 0 0 0 20 0 1 0 85357 2818048 443 18446744073709551615 94516149329920 94516149406649 140721884907616 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94516149435952 94516149441088 94516699193344 140721884912060 140721884912063 140721884912063 140721884913644 0 \nway process 27 (netdiag) S 1 0 0 0 -1 4194304 26484 0 0 0 212 19 0 0 20 0 4 0 84654 371023872 30620 18446744073709551615 4321280 7148169 140728154197328 0 0 0 0 16781312 2 0 0 0 17 1 0 0 0 0 0 9723336 11027064 668516352 140728154200387 140728154200491 140728154200491 140728154202072 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 101 2813 0 0 0 0 3 2 20 0 1 0 84628 2654208 395 18446744073709551615 94085153406976 94085153483705 140737481172144 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94085153513008 94085153518144 94085647384576 140737481173402 140737481173450 140737481173450 140737481175020 0 \nway connection \nway netns 4026532366\nmanager sysv\n---\n"
    uptime: 853.6
  netns:
  - text: "total 2 own 4026532366 \nunread \n4026532366 1 14\n4026532563 24 2\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 101 2813 0 0 0 0 3 2 20 0 1 0 84628 2654208 395 18446744073709551615 94085153406976 94085153483705 140737481172144 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94085153513008 94085153518144 94085647384576 140737481173402 140737481173450 140737481173450 140737481175020 0\n/proc/1/mountinfo:154 151 0:7 net:[4026532563] /run/netns/p rw shared:3 - nsfs nsfs rw\n/proc/24/stat:24 (sleep) S 1 0 0 0 -1 4194560 215 0 0 0 0 0 0 0 20 0 1 0 84651 2990080 421 18446744073709551615 93906704687104 93906704705033 140722641252448 0 0 0 0 6 0 1 0 0 17 0 0 0 0 0 0 93906704719120 93906704720384 93907212095488 140722641254846 140722641254855 140722641254855 140722641256425 0\n/proc/24/mountinfo:236 235 0:7 net:[4026532563] /run/netns/p rw master:3 - nsfs nsfs rw\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 101 2813 0 0 0 0 3 2 20 0 1 0 84628 2654208 395 18446744073709551615 94085153406976 94085153483705 140737481172144 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94085153513008 94085153518144 94085647384576 140737481173402 140737481173450 140737481173450 140737481175020 0\n/proc/self/mountinfo:154 151 0:7 net:[4026532563] /run/netns/p rw shared:3 - nsfs nsfs rw\n/proc/self/status:CapEff:\t000001fffeffffff\n\n\n"
    uptime: 853.6
  sysctl_net:
  - text: "in 4026532366\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:2\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 856.58
