host: director
taken: '2026-12-28T04:37:44Z'
root: true
root_reason: ''
host_key: ''
probes:
  tcp_ext:
  - text: |
      4026532254 1
      4026532241 23

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 22 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 2016 168 0 0 0 0 0 24 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 2 64 24 0 0 0 0 0 2 2 0 0 0 0 0 0 0 0 0 2
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 2 0 0 0 0 0 0 0 2 0 0 0 0 0 2 0 0 0 0 0 0 0 0 0 2 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutForwDatagrams Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6OutDatagrams Udp6RcvbufErrors Udp6SndbufErrors Udp6InCsumErrors Udp6MemErrors
      /proc/1/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/23/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/23/net/netstat:IpExt: 0 0 0 0 0 0 168 2016 0 0 0 0 0 2 0 0 0 0
      /proc/23/net/snmp:Ip: 2 64 2 0 0 0 0 0 2 24 0 0 0 0 0 0 0 0 0 24
      /proc/23/net/snmp:Icmp: 2 0 0 0 0 0 0 0 0 2 0 0 0 0 24 0 0 0 0 0 0 0 0 24 0 0 0 0 0
      /proc/23/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      /proc/23/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/23/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 853.33
  - text: |
      4026532254 1
      4026532241 23

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 31 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 2772 168 0 0 0 0 0 33 0 0 0 0
      /proc/1/net/snmp:Ip: 2 64 33 0 0 0 0 0 2 2 0 0 0 0 0 0 0 0 0 2
      /proc/1/net/snmp:Icmp: 2 0 0 0 0 0 0 0 2 0 0 0 0 0 2 0 0 0 0 0 0 0 0 0 2 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/23/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/23/net/netstat:IpExt: 0 0 0 0 0 0 168 2772 0 0 0 0 0 2 0 0 0 0
      /proc/23/net/snmp:Ip: 2 64 2 0 0 0 0 0 2 33 0 0 0 0 0 0 0 0 0 33
      /proc/23/net/snmp:Icmp: 2 0 0 0 0 0 0 0 0 2 0 0 0 0 33 0 0 0 0 0 0 0 0 33 0 0 0 0 0
      /proc/23/net/snmp:Tcp: 1 200 120000 -1 0 0 0 0 0 0 0 0 0 0 0
      /proc/23/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/23/net/snmp6:Six: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 856.32
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:    a0:    2338      25    0    0    0     0          0         0      182       3    0    0    0     0       0          0
      /proc/net/dev:    b0:     182       3    0    0    0     0          0         0      182       3    0    0    0     0       0          0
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
    uptime: 853.33
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:    a0:    3220      34    0    0    0     0          0         0      182       3    0    0    0     0       0          0
      /proc/net/dev:    b0:     182       3    0    0    0     0          0         0      182       3    0    0    0     0       0          0
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/b0/carrier_changes:2
      /sys/class/net/a0/carrier_changes:2
    uptime: 856.32
  container_engine:
  - text: ''
    uptime: 853.33
  routes:
  - text: |
      4026532254 1
      4026532241 23

      /proc/1/net/route:b0 00000000 0232860A 0003 0 00000000 0
      /proc/1/net/route:a0
      /proc/1/net/route:Iface
      /proc/23/net/route:a1
      /proc/23/net/route:b1
      /proc/23/net/route:Iface
    uptime: 853.33
  rp_filter:
  - text: |
      in 4026532254
      a0/rp_filter:1
      lo/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      b0/rp_filter:0
    uptime: 853.33
  units:
  - text: "way process 34 (sh) S 33 29 29 0 -1 4194368 86 60 0 0 0 0 0 0 39 19 1 0 85330 3301376 413 18446744073709551615 94199954358272 94199954435001 140723937881184 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94199954464304 94199954469440 94200719814656 140723937888700 140723937888703 140723937888703 140723937890284 0 \nway process 33 (sh) S 29 29 29 0 -1 4194368 110 0 0 0 0 0 0 0 20 0 1 0 85329 3031040 262 18446744073709551615 94199954358272 94199954435001 140723937881184 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94199954464304 94199954469440 94200719814656 140723937888700 140723937888703 140723937888703 140723937890284 0 \nway process 29 (sh) S 26 29 29 0 -1 4194304 153 125 1 0 0 0 0 0 20 0 1 0 85326 2818048 426 18446744073709551615 94199954358272 94199954435001 140723937881184 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94199954464304 94199954469440 94200719814656 140723937888700 140723937888703 140723937888703 140723937890284 0 \nway process 26 (netdiag) R 1 0 0 0 -1 4194304 26483 0 0 0 211 23 0 0 20 0 4 0 84652 371011584 30558 18446744073709551615 4321280 7148169 140733478011776 0 0 0 0 16781312 2 0 0 0 17 1 0 0 0 0 0 9723336 11027064 201564160 140733478017347 140733478017451 140733478017451 140733478019032 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 101 2758 0 0 0 0 4 1 20 0 1 0 84628 2654208 397 18446744073709551615 94212030185472 94212030262201 140722909463408 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94212030291504 94212030296640 94212770103296 140722909469090 140722909469130 140722909469130 140722909470700 0 \nway connection \nway netns 4026532254\nmanager sysv\n---\n"
    uptime: 853.35
  netns:
  - text: "total 2 own 4026532254 \nunread \n4026532254 1 14\n4026532241 23 2\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 101 2758 0 0 0 0 4 1 20 0 1 0 84628 2654208 397 18446744073709551615 94212030185472 94212030262201 140722909463408 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94212030291504 94212030296640 94212770103296 140722909469090 140722909469130 140722909469130 140722909470700 0\n/proc/1/mountinfo:155 153 0:7 net:[4026532241] /run/netns/p rw shared:4 - nsfs nsfs rw\n/proc/23/stat:23 (sleep) S 1 0 0 0 -1 4194560 213 0 0 0 0 0 0 0 20 0 1 0 84649 2990080 414 18446744073709551615 94853907959808 94853907977737 140734714932384 0 0 0 0 6 0 1 0 0 17 0 0 0 0 0 0 94853907991824 94853907993088 94854912212992 140734714939838 140734714939847 140734714939847 140734714941417 0\n/proc/23/mountinfo:209 208 0:7 net:[4026532241] /run/netns/p rw master:4 - nsfs nsfs rw\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 101 2758 0 0 0 0 4 1 20 0 1 0 84628 2654208 397 18446744073709551615 94212030185472 94212030262201 140722909463408 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94212030291504 94212030296640 94212770103296 140722909469090 140722909469130 140722909469130 140722909470700 0\n/proc/self/mountinfo:155 153 0:7 net:[4026532241] /run/netns/p rw shared:4 - nsfs nsfs rw\n/proc/self/status:CapEff:\t000001fffeffffff\n\n\n"
    uptime: 853.37
  sysctl_net:
  - text: "in 4026532254\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 856.32
