host: node-3
taken: '2026-12-26T01:17:24Z'
root: true
root_reason: ''
host_key: ''
probes:
  container_engine:
  - text: ''
    uptime: 17252.85
  container_network:
  - text: |
      none
    uptime: 17255.93
  bonding:
  - text: |
      none
    uptime: 17252.85
  - text: |
      none
    uptime: 17255.86
  ipvs:
  - text: |
      absent
    uptime: 17252.85
  - text: |
      absent
    uptime: 17255.86
  kernel_tables:
  - text: "4026532971 1\n4026533188 48\n\nmachine \nMemAvailable:   22788152 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n/proc/48/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/48/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 17252.85
  - text: "4026532971 1\n4026533188 48\n\nmachine \nMemAvailable:   22810008 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n/proc/48/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/48/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 17255.86
  failing_flows:
  - text: ''
    uptime: 17252.85
  - text: |
      read 2
      in 4026533188
      look 17255.92
      listener 0.0.0.0 80
    uptime: 17255.91
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0: 1093727   10221    0    0    0     0          0         0   465218    4560    0    0    0     0       0          0
      /proc/net/dev:veth-nginx:  455296    4462    0    0    0     0          0         0   748452   10084    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth0/operstate:up
      /sys/class/net/eth0/address:02:6e:64:00:00:0d
      /sys/class/net/veth-nginx/uevent:INTERFACE=veth-nginx
      /sys/class/net/veth-nginx/uevent:IFINDEX=3
      /sys/class/net/lo/flags:0x9
      /sys/class/net/veth-nginx/carrier_changes:2
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/veth-nginx/address:e6:87:c4:9a:85:3c
      /sys/class/net/veth-nginx/mtu:1500
      /sys/class/net/lo/carrier:1
      /sys/class/net/veth-nginx/flags:0x1003
      /sys/class/net/veth-nginx/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/veth-nginx/tx_queue_len:1000
      /sys/class/net/veth-nginx/operstate:up
      /sys/class/net/eth0/mtu:1500
    uptime: 17252.85
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0: 1468149   15322    0    0    0     0          0         0   785010    7022    0    0    0     0       0          0
      /proc/net/dev:veth-nginx:  716418    6911    0    0    0     0          0         0  1122016   15172    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/veth-nginx/carrier_changes:2
    uptime: 17255.86
  keepalived:
  - text: |
      absent
    uptime: 17252.85
  - text: |
      absent
    uptime: 17255.86
  tcp_ext:
  - text: |
      4026532971 1
      4026533188 48

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 16 4 14 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 10 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 24 0 0 0 0 0 0 0 0 0 0 0 0 0 0 24 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 1340385 1007594 0 0 0 0 0 14855 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 1 64 14634 0 0 14582 0 0 52 45 0 0 0 0 0 0 0 0 0 14627
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 0 0 0 1 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 52 44 0 0 5 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InDestUnreachs Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6RcvbufErrors Udp6SndbufErrors
      /proc/1/net/snmp6:Six: 41 0 0 0 14 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/48/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 93 0 0 3506 3506 0 2177 994 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1970 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1970 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/48/net/netstat:IpExt: 0 0 0 0 0 0 606760 392312 0 0 0 0 0 10076 0 0 0 0
      /proc/48/net/snmp:Ip: 2 64 10076 0 0 0 0 0 10076 4454 0 0 0 0 0 0 0 0 0 4454
      /proc/48/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/48/net/snmp:Tcp: 1 200 120000 -1 0 1202 0 0 226 10076 4454 0 0 0 0
      /proc/48/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/48/net/snmp6:Six: 7 0 0 0 7 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 17252.85
  - text: |
      4026532971 1
      4026533188 48

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 16 8 23 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 10 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 66 0 0 0 0 0 0 0 0 0 0 0 0 0 0 66 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 1870229 1595250 0 0 0 0 0 22405 0 0 0 0
      /proc/1/net/snmp:Ip: 1 64 22184 0 0 22119 0 0 65 58 0 0 0 0 0 0 0 0 0 22177
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 0 0 0 1 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 65 86 0 0 5 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 41 0 0 0 14 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/48/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 122 0 0 4957 4957 0 3405 1618 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 3243 0 0 0 0 0 0 0 0 0 0 0 0 0 0 3243 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/48/net/netstat:IpExt: 0 0 0 0 0 0 909092 619148 0 0 0 0 0 15164 0 0 0 0
      /proc/48/net/snmp:Ip: 2 64 15164 0 0 0 0 0 15164 6903 0 0 0 0 0 0 0 0 0 6903
      /proc/48/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/48/net/snmp:Tcp: 1 200 120000 -1 0 1782 0 0 157 15164 6903 0 0 0 0
      /proc/48/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/48/net/snmp6:Six: 7 0 0 0 7 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 17255.86
  sockstat:
  - text: "4026532971 1\n4026533188 48\n\n/proc/1/net/sockstat:sockets: used 8\n/proc/1/net/sockstat:TCP: inuse 2 orphan 36 tw 0 alloc 3103 mem 918\n/proc/1/net/sockstat:UDP: inuse 0 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 8\n/proc/48/net/sockstat:sockets: used 229\n/proc/48/net/sockstat:TCP: inuse 227 orphan 36 tw 0 alloc 3103 mem 918\n/proc/48/net/sockstat:UDP: inuse 0 mem 0\n/proc/48/net/sockstat6:TCP6: inuse 0\n/proc/48/net/sockstat6:UDP6: inuse 0\n/proc/48/net/protocols:sockets: listed 229\n/proc/meminfo:MemTotal:       24681188 kB\n/proc/meminfo:MemAvailable:   22788152 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\nkernel 7.3.0\npage 3608 902\n"
    uptime: 17252.85
  - text: |
      4026532971 1
      4026533188 48

      /proc/1/net/sockstat:sockets: used 8
      /proc/1/net/sockstat:TCP: inuse 2 orphan 34 tw 0 alloc 2889 mem 406
      /proc/1/net/sockstat:UDP: inuse 0 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 8
      /proc/48/net/sockstat:sockets: used 160
      /proc/48/net/sockstat:TCP: inuse 158 orphan 34 tw 0 alloc 2889 mem 406
      /proc/48/net/sockstat:UDP: inuse 0 mem 0
      /proc/48/net/sockstat6:TCP6: inuse 0
      /proc/48/net/sockstat6:UDP6: inuse 0
      /proc/48/net/protocols:sockets: listed 160
    uptime: 17255.86
  tcp_retransmits:
  - text: |+
      4026532971 1
      4026533188 48

    uptime: 17252.85
  - text: |+
      4026532971 1
      4026533188 48

    uptime: 17255.86
  udp_sockets:
  - text: |+
      4026532971 1
      4026533188 48

    uptime: 17252.85
  - text: |+
      4026532971 1
      4026533188 48

    uptime: 17255.86
  silent_peers:
  - text: |
      read 2
    uptime: 17252.85
  routes:
  - text: |
      4026532971 1
      4026533188 48

      /proc/1/net/route:eth0 00000000 020012C6 0003 0 00000000 0
      /proc/1/net/route:veth-nginx
      /proc/1/net/route:Iface
      /proc/48/net/route:eth0 00000000 0151430A 0003 0 00000000 0
      /proc/48/net/route:Iface
    uptime: 17252.85
  host_addresses:
  - text: |
      4026532971 1
      4026533188 48

      /proc/1/net/fib_trie:10.67.81.1
      /proc/1/net/fib_trie:198.18.0.13
      /proc/48/net/fib_trie:10.67.81.10

      lo 00:00:00:00:00:00
      eth0 02:1b:6b:37:1f:44
      veth-nginx 02:29:b7:98:b8:cd
    uptime: 17252.85
  identity:
  - text: |
      hostname=node-3
      kernel=7.3.0
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 561382 251017 300204 574202 2330 0 10132 28843 0 0
      cpu1 607469 274601 284207 510488 6234 0 16483 27852 0 0
      btime 1798230591
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 17252.85
  keepalived_log:
  - text: |
      absent
    uptime: 17252.85
  kube_proxy:
  - text: |
      absent
    uptime: 17252.85
  ports:
  - text: |+
      4026532971 1
      4026533188 48

    uptime: 17252.85
  rp_filter:
  - text: |
      in 4026532971
      lo/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      veth-nginx/rp_filter:0
      eth0/rp_filter:0
    uptime: 17252.85
  veths:
  - text: |+
      4026532971 1
      4026533188 48


    uptime: 17252.85
  vhost:
  - text: |
      absent
    uptime: 17252.85
  unix_queues:
  - text: ''
    uptime: 17252.85
  - text: ''
    uptime: 17254.35
  - text: ''
    uptime: 17255.86
  listen_queues:
  - text: |
      in 4026532971
      0      128    0.0.0.0:22 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22    [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      in 4026533188 17252.87
      129    128    0.0.0.0:80 0.0.0.0:* ino:18174253 sk:713fb cgroup:/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-484ecbaf22fd388046f84e38b3f2d35cc1a0a15cab9f156183d499723ca3e2d0.scope <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d3506)
    uptime: 17252.86
  - text: |
      in 4026533188 17254.36
      129    128    0.0.0.0:80 0.0.0.0:* ino:18174253 sk:713fb cgroup:/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-484ecbaf22fd388046f84e38b3f2d35cc1a0a15cab9f156183d499723ca3e2d0.scope <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d4292)
    uptime: 17254.36
  - text: |
      in 4026533188 17255.87
      129    128    0.0.0.0:80 0.0.0.0:* ino:18174253 sk:713fb cgroup:/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-484ecbaf22fd388046f84e38b3f2d35cc1a0a15cab9f156183d499723ca3e2d0.scope <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d4957)
      waits 80 129 3.00 129 0 72
      server 74
      config :0:files
      config /etc/nginx/nginx.conf:16:listen 80 backlog=4096
    uptime: 17255.87
  qdisc:
  - text: "in 4026532971\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev veth-nginx root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 17252.87
  - text: "in 4026532971\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev veth-nginx root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 17255.92
  units:
  - text: "way process 98 (sh) S 97 92 92 0 -1 4194624 144 59 0 0 0 0 0 0 39 19 1 0 1725284 4710400 684 18446744073709551615 94740946685952 94740946762681 140721437615424 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94740946791984 94740946797120 94741091790848 140721437622031 140721437622034 140721437622034 140721437622252 0 \nway process 97 (sh) S 94 92 92 0 -1 4194368 292 0 0 0 0 0 0 0 20 0 1 0 1725283 4202496 504 18446744073709551615 94740946685952 94740946762681 140721437615424 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94740946791984 94740946797120 94741091790848 140721437622031 140721437622034 140721437622034 140721437622252 0 \nway process 94 (sh) S 93 92 92 0 -1 4194304 456 105 0 0 0 0 0 0 20 0 1 0 1725282 2961408 500 18446744073709551615 94740946685952 94740946762681 140721437615424 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94740946791984 94740946797120 94741091790848 140721437622031 140721437622034 140721437622034 140721437622252 0 \nway process 93 (sudo) S 92 92 92 0 -1 4194560 252 0 0 0 0 0 0 0 20 0 1 0 1725282 7028736 1029 18446744073709551615 93895197917184 93895198102161 140729716462960 0 0 0 0 0 134969863 1 0 0 17 1 0 0 0 0 0 93895198165776 93895198175992 93895818678272 140729716469501 140729716469512 140729716469512 140729716469738 0 \nway process 92 (sh) S 91 92 92 0 -1 4194560 199 0 0 0 0 0 0 0 20 0 1 0 1725282 2654208 400 18446744073709551615 94183280594944 94183280671673 140728983134288 0 0 0 0 0 65538 1 0 0 17 1 0 0 0 0 0 94183280700976 94183280706112 94184290619392 140728983138063 140728983138080 140728983138080 140728983138288 0 \nway process 91 (sshd) S 89 89 89 0 -1 4194624 573 0 0 0 0 0 0 0 20 0 1 0 1725277 18120704 1690 18446744073709551615 93953091153920 93953091998605 140728031346336 0 0 0 0 4096 65536 1 0 0 17 1 0 0 0 0 0 93953092351856 93953092368016 93953356070912 140728031354701 140728031354725 140728031354725 140728031354857 0 \nway process 89 (sshd) S 87 89 89 0 -1 4194560 645 289 0 0 0 0 0 0 20 0 1 0 1725273 17072128 2515 18446744073709551615 93953091153920 93953091998605 140728031346336 0 0 0 0 16781312 16387 1 0 0 17 1 0 0 0 0 0 93953092351856 93953092368016 93953356070912 140728031354701 140728031354725 140728031354725 140728031354857 0 \nway process 87 (sshd) S 1 0 0 0 -1 4194560 562 552 0 0 0 0 0 0 20 0 1 0 1724504 15826944 2310 18446744073709551615 93832541892608 93832542737293 140725393768176 0 0 0 0 4098 81925 1 0 0 17 1 0 0 0 0 0 93832543090544 93832543106704 93833317797888 140725393772368 140725393772389 140725393772389 140725393772521 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 227 4963 0 0 0 0 5 1 20 0 1 0 1724447 2654208 367 18446744073709551615 94756753747968 94756753824697 140731482124336 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94756753854000 94756753859136 94757070643200 140731482128196 140731482128236 140731482128236 140731482128368 0 \nway connection 198.18.0.1 40786 198.18.0.13 22\nway netns 4026532971\nmanager sysv\nlog-shipper 34\nnginx 74\n---\n1 0 1724447\n100 98 1725284\n102 100 1725284\n103 100 1725284\n104 103 1725284\n105 102 1725284\n124 105 1725288\n125 124 1725288\n126 124 1725288\n34 1 1724474\n45 1 1724491\n48 45 1724491\n71 1 1724500\n74 71 1724501\n85 74 1724504\n87 1 1724504\n89 87 1725273\n91 89 1725277\n92 91 1725282\n93 92 1725282\n94 93 1725282\n97 94 1725283\n98 97 1725284\nway route 198.18.0.1 from 198.18.0.13 dev eth0 uid 0 \\    cache \n"
    uptime: 17252.88
  netns:
  - text: "total 2 own 4026532971 \nunread \n4026532971 1 20\n4026533188 48 3\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 227 4963 0 0 0 0 5 1 20 0 1 0 1724447 2654208 367 18446744073709551615 94756753747968 94756753824697 140731482124336 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94756753854000 94756753859136 94757070643200 140731482128196 140731482128236 140731482128236 140731482128368 0\n/proc/1/cgroup:9:name=systemd:/\n/proc/1/cgroup:8:pids:/\n/proc/1/cgroup:7:blkio:/\n/proc/1/cgroup:6:freezer:/\n/proc/1/cgroup:5:devices:/\n/proc/1/cgroup:4:memory:/\n/proc/1/cgroup:3:cpuset:/\n/proc/1/cgroup:2:cpuacct:/\n/proc/1/cgroup:1:cpu:/\n/proc/1/cgroup:0::/\n/proc/48/stat:48 (sleep) S 45 48 48 0 -1 4194560 335 662 0 0 0 0 0 0 20 0 1 0 1724491 2560000 339 18446744073709551615 93838947700736 93838947718665 140728638415296 0 0 0 0 7 0 1 0 0 17 1 0 0 0 0 0 93838947732752 93838947734016 93839683645440 140728638422870 140728638422885 140728638422885 140728638423017 0\n/proc/48/cgroup:9:name=systemd:/\n/proc/48/cgroup:8:pids:/\n/proc/48/cgroup:7:blkio:/\n/proc/48/cgroup:6:freezer:/\n/proc/48/cgroup:5:devices:/\n/proc/48/cgroup:4:memory:/\n/proc/48/cgroup:3:cpuset:/\n/proc/48/cgroup:2:cpuacct:/\n/proc/48/cgroup:1:cpu:/\n/proc/48/cgroup:0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-8aab619dcd5fe37bed11a33ec99163a92e15f0398abb4dba770b274a57de9ead.scope\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 227 4963 0 0 0 0 5 1 20 0 1 0 1724447 2654208 367 18446744073709551615 94756753747968 94756753824697 140731482124336 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94756753854000 94756753859136 94757070643200 140731482128196 140731482128236 140731482128236 140731482128368 0\n/proc/self/status:CapEff:\t000001fff4bcffff\n\nshop-6d4cf56db6-x7k2p_web_nginx-484ecbaf22fd388046f84e38b3f2d35cc1a0a15cab9f156183d499723ca3e2d0.log\n\nweb_shop-6d4cf56db6-x7k2p_3f0c9a52-7be1-4a8e-9d0b-5c1e6f7a2d43\n"
    uptime: 17252.88
  socket_fds:
  - text: "unwalked 15\ndetached 0\ntuns 0\nlost 0\ntotal 105\nowner 18174253 74\nholds 89 unread=3\nholds 74 listen=1 unread=2\nholds 85 listen=1 unread=98\n\n/proc/89/stat:89 (sshd) S 87 89 89 0 -1 4194560 645 289 0 0 0 0 0 0 20 0 1 0 1725273 17072128 2515 18446744073709551615 93953091153920 93953091998605 140728031346336 0 0 0 0 16781312 16387 1 0 0 17 1 0 0 0 0 0 93953092351856 93953092368016 93953356070912 140728031354701 140728031354725 140728031354725 140728031354857 0\n/proc/89/limits:Max open files            20000                20000                files     \n/proc/89/cgroup:9:name=systemd:/\n/proc/89/cgroup:8:pids:/\n/proc/89/cgroup:4:memory:/\n/proc/89/cgroup:3:cpuset:/\n/proc/89/cgroup:2:cpuacct:/\n/proc/89/cgroup:1:cpu:/\n/proc/89/cgroup:0::/\n/proc/74/stat:74 (nginx) S 71 74 74 0 -1 4194560 656 668 3 0 0 0 0 0 20 0 1 0 1724501 10502144 1678 18446744073709551615 94730737926144 94730738709633 140730384180336 0 0 0 0 1073745920 402745863 1 0 0 17 0 0 0 0 0 0 94730738944080 94730739045152 94731251748864 140730384187195 140730384187236 140730384187236 140730384187368 0\n/proc/74/limits:Max open files            20000                20000                files     \n/proc/74/cgroup:9:name=systemd:/\n/proc/74/cgroup:8:pids:/\n/proc/74/cgroup:4:memory:/\n/proc/74/cgroup:3:cpuset:/\n/proc/74/cgroup:2:cpuacct:/\n/proc/74/cgroup:1:cpu:/\n/proc/74/cgroup:0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-484ecbaf22fd388046f84e38b3f2d35cc1a0a15cab9f156183d499723ca3e2d0.scope\n/proc/85/stat:85 (nginx) S 74 74 74 0 -1 4194624 444 0 0 0 0 5 0 0 20 0 1 0 1724504 12959744 1680 18446744073709551615 94730737926144 94730738709633 140730384180336 0 0 0 0 1073745920 402745863 1 0 0 17 1 0 0 0 0 0 94730738944080 94730739045152 94731251748864 140730384187195 140730384187236 140730384187236 140730384187368 0\n/proc/85/limits:Max open files            4096                 4096                 files     \n/proc/85/cgroup:9:name=systemd:/\n/proc/85/cgroup:8:pids:/\n/proc/85/cgroup:4:memory:/\n/proc/85/cgroup:3:cpuset:/\n/proc/85/cgroup:2:cpuacct:/\n/proc/85/cgroup:1:cpu:/\n/proc/85/cgroup:0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-484ecbaf22fd388046f84e38b3f2d35cc1a0a15cab9f156183d499723ca3e2d0.scope\n\ndr-x------ 2     0     0   8 Dec 26 01:17 /proc/74/fd\nlrwxrwxrwx 1     0     0   0 Dec 26 01:17 /proc/74/ns/net -> net:[4026533188]\ndr-x------ 2 65534 65534 106 Dec 26 01:17 /proc/85/fd\nlrwxrwxrwx 1 65534 65534   0 Dec 26 01:17 /proc/85/ns/net -> net:[4026533188]\ndr-x------ 2     0     0   6 Dec 26 01:17 /proc/89/fd\nlrwxrwxrwx 1     0     0   0 Dec 26 01:17 /proc/89/ns/net -> net:[4026532971]\n"
    uptime: 17252.89
  acceptors:
  - text: "holds 74 18174253 8\nholds 85 18174253 106\n/proc/74/limits:Max open files            20000                20000                files     \n/proc/74/comm:nginx\n/proc/85/limits:Max open files            4096                 4096                 files     \n/proc/85/comm:nginx\nlook 1\n/proc/74/task/74/stat:74 (nginx) S 71 74 74 0 -1 4194560 656 668 3 0 0 0 0 0 20 0 1 0 1724501 10502144 1678 18446744073709551615 94730737926144 94730738709633 140730384180336 0 0 0 0 1073745920 402745863 1 0 0 17 0 0 0 0 0 0 94730738944080 94730739045152 94731251748864 140730384187195 140730384187236 140730384187236 140730384187368 0\n/proc/74/task/74/wchan:sigsuspend\n/proc/85/task/85/stat:85 (nginx) S 74 74 74 0 -1 4194624 444 0 0 0 0 5 0 0 20 0 1 0 1724504 12959744 1680 18446744073709551615 94730737926144 94730738709633 140730384180336 0 0 0 0 1073745920 402745863 1 0 0 17 1 0 0 0 0 0 94730738944080 94730739045152 94731251748864 140730384187195 140730384187236 140730384187236 140730384187368 0\n/proc/85/task/85/wchan:anon_pipe_write\nlook 2\n/proc/74/task/74/stat:74 (nginx) S 71 74 74 0 -1 4194560 656 668 3 0 0 0 0 0 20 0 1 0 1724501 10502144 1678 18446744073709551615 94730737926144 94730738709633 140730384180336 0 0 0 0 1073745920 402745863 1 0 0 17 0 0 0 0 0 0 94730738944080 94730739045152 94731251748864 140730384187195 140730384187236 140730384187236 140730384187368 0\n/proc/74/task/74/wchan:sigsuspend\n/proc/85/task/85/stat:85 (nginx) S 74 74 74 0 -1 4194624 444 0 0 0 0 5 0 0 20 0 1 0 1724504 12959744 1680 18446744073709551615 94730737926144 94730738709633 140730384180336 0 0 0 0 1073745920 402745863 1 0 0 17 1 0 0 0 0 0 94730738944080 94730739045152 94731251748864 140730384187195 140730384187236 140730384187236 140730384187368 0\n/proc/85/task/85/wchan:anon_pipe_write\nlook 3\n/proc/74/task/74/stat:74 (nginx) S 71 74 74 0 -1 4194560 656 668 3 0 0 0 0 0 20 0 1 0 1724501 10502144 1678 18446744073709551615 94730737926144 94730738709633 140730384180336 0 0 0 0 1073745920 402745863 1 0 0 17 0 0 0 0 0 0 94730738944080 94730739045152 94731251748864 140730384187195 140730384187236 140730384187236 140730384187368 0\n/proc/74/task/74/wchan:sigsuspend\n/proc/85/task/85/stat:85 (nginx) S 74 74 74 0 -1 4194624 444 0 0 0 0 5 0 0 20 0 1 0 1724504 12959744 1680 18446744073709551615 94730737926144 94730738709633 140730384180336 0 0 0 0 1073745920 402745863 1 0 0 17 1 0 0 0 0 0 94730738944080 94730739045152 94731251748864 140730384187195 140730384187236 140730384187236 140730384187368 0\n/proc/85/task/85/wchan:anon_pipe_write\n"
    uptime: 17252.91
  addresses:
  - text: |
      4026532971 1
      4026533188 48

      /proc/1/net/if_inet6:

      via eth0 020012C6 02:1b:6b:37:1f:44
      198.18.0.1       0x1         0x2         02:22:f5:e4:4a:d6     *        eth0
      198.18.0.2       0x1         0x2         02:92:07:ad:fc:74     *        eth0

      2: eth0    inet 198.18.0.13/24 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 17253.33
  clock:
  - text: |
      now 1798247844
      clocksource tsc
      daemon none
    uptime: 17253.33
  container_runtime:
  - text: |
      client curl
      deaf 48
    uptime: 17253.34
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 17253.35
  expected_paths:
  - text: |
      unasked
    uptime: 17253.35
  flow_attempts:
  - text: |
      unasked
    uptime: 17253.36
  flow_capture:
  - text: |
      unasked
    uptime: 17253.36
  flow_filter:
  - text: |
      unasked
    uptime: 17253.36
  flow_route:
  - text: |
      unasked
    uptime: 17253.36
  flow_seen:
  - text: |
      unasked
    uptime: 17253.36
  kernel_log:
  - text: |
      dmesg [11984.360244] up0: entered allmulticast mode
      226 11984.360282 17244.680545 port14: entered promiscuous mode
    uptime: 17253.36
  kernel_modules:
  - text: |
      vhost_net disabled
      br_netfilter disabled
      tcp_bbr disabled
      sch_fq disabled
      8021q disabled
      bonding disabled
    uptime: 17253.37
  net_config:
  - text: "= in 4026532971\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if7: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:1b:6b:37:1f:44 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n3: veth-nginx@if2: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:29:b7:98:b8:cd brd ff:ff:ff:ff:ff:ff link-netnsid 1 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.0.13/24 scope global eth0\\       valid_lft forever preferred_lft forever\n3: veth-nginx    inet 10.67.81.1/24 scope global veth-nginx\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.18.0.2 dev eth0 table main proto boot scope global \nunicast 10.67.81.0/24 dev veth-nginx table main proto kernel scope link src 10.67.81.1 \nunicast 198.18.0.0/24 dev eth0 table main proto kernel scope link src 198.18.0.13 \nlocal 10.67.81.1 dev veth-nginx table local proto kernel scope host src 10.67.81.1 \nbroadcast 10.67.81.255 dev veth-nginx table local proto kernel scope link src 10.67.81.1 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.0.13 dev eth0 table local proto kernel scope host src 198.18.0.13 \nbroadcast 198.18.0.255 dev eth0 table local proto kernel scope link src 198.18.0.13 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::1b:6bff:fe37:1f44/64 scope link \\       valid_lft forever preferred_lft forever\n3: veth-nginx    inet6 fe80::29:b7ff:fe98:b8cd/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev veth-nginx table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::1b:6bff:fe37:1f44 dev eth0 table local proto kernel scope global metric 0 pref medium\nlocal fe80::29:b7ff:fe98:b8cd dev veth-nginx table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\nmulticast ff00::/8 dev veth-nginx table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:1\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\n\
      ipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_enable_probe:0\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\nipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:1\nipv4/conf/default/forwarding:1\nipv4/conf/eth0/forwarding:1\nipv4/conf/lo/forwarding:1\nipv4/conf/veth-nginx/forwarding:1\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/lo/forwarding:0\nipv6/conf/veth-nginx/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/veth-nginx/rp_filter:0\n\
      ipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/veth-nginx/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/veth-nginx/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_filter:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/veth-nginx/arp_filter:0\nipv4/conf/veth-nginx/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/veth-nginx/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/veth-nginx/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/veth-nginx/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/veth-nginx/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n= in 4026533188\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if3: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:7a:5b:9e:ef:5d brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 10.67.81.10/24 scope global eth0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 10.67.81.1 dev eth0 table main proto boot scope global \nunicast 10.67.81.0/24 dev eth0 table main proto kernel scope link src 10.67.81.10 \nlocal 10.67.81.10 dev eth0 table local proto kernel scope host src 10.67.81.10 \nbroadcast 10.67.81.255 dev eth0 table local proto kernel scope link src 10.67.81.10 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::7a:5bff:fe9e:ef5d/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::7a:5bff:fe9e:ef5d dev eth0 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\ncomplete\n"
    uptime: 17253.39
  net_config_full:
  - text: "= in 4026532971\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if7: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:1b:6b:37:1f:44 brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n3: veth-nginx@if2: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:29:b7:98:b8:cd brd ff:ff:ff:ff:ff:ff link-netnsid 1 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 198.18.0.13/24 scope global eth0\\       valid_lft forever preferred_lft forever\n3: veth-nginx    inet 10.67.81.1/24 scope global veth-nginx\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 198.18.0.2 dev eth0 table main proto boot scope global \nunicast 10.67.81.0/24 dev veth-nginx table main proto kernel scope link src 10.67.81.1 \nunicast 198.18.0.0/24 dev eth0 table main proto kernel scope link src 198.18.0.13 \nlocal 10.67.81.1 dev veth-nginx table local proto kernel scope host src 10.67.81.1 \nbroadcast 10.67.81.255 dev veth-nginx table local proto kernel scope link src 10.67.81.1 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \nlocal 198.18.0.13 dev eth0 table local proto kernel scope host src 198.18.0.13 \nbroadcast 198.18.0.255 dev eth0 table local proto kernel scope link src 198.18.0.13 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::1b:6bff:fe37:1f44/64 scope link \\       valid_lft forever preferred_lft forever\n3: veth-nginx    inet6 fe80::29:b7ff:fe98:b8cd/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nunicast fe80::/64 dev veth-nginx table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric 0 pref medium\nlocal fe80::1b:6bff:fe37:1f44 dev eth0 table local proto kernel scope global metric 0 pref medium\nlocal fe80::29:b7ff:fe98:b8cd dev veth-nginx table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\nmulticast ff00::/8 dev veth-nginx table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:4096\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:1\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\n\
      ipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_enable_probe:0\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\nipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\nnetfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:1\nipv4/conf/default/forwarding:1\nipv4/conf/eth0/forwarding:1\nipv4/conf/lo/forwarding:1\nipv4/conf/veth-nginx/forwarding:1\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/lo/forwarding:0\nipv6/conf/veth-nginx/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/veth-nginx/rp_filter:0\n\
      ipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/veth-nginx/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/veth-nginx/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_filter:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/veth-nginx/arp_filter:0\nipv4/conf/veth-nginx/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/veth-nginx/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/veth-nginx/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/veth-nginx/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/veth-nginx/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= resolver\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n= offload\nFeatures for eth0:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: off\nlarge-receive-offload: off [fixed]\nFeatures for lo:\nrx-checksumming: on [fixed]\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\nFeatures for veth-nginx:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: off\nlarge-receive-offload: off [fixed]\n= in 4026533188\n= ipv4\n1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default qlen 1000\\    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0 addrgenmode eui64 numtxqueues 1 numrxqueues 1 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n2: eth0@if3: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP mode DEFAULT group default qlen 1000\\    link/ether 02:7a:5b:9e:ef:5d brd ff:ff:ff:ff:ff:ff link-netnsid 0 promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535 \\    veth addrgenmode eui64 numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280 tso_max_segs 65535 gro_max_size 65536 \n1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n2: eth0    inet 10.67.81.10/24 scope global eth0\\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\n32767:\tfrom all lookup default proto kernel\nunicast default via 10.67.81.1 dev eth0 table main proto boot scope global \nunicast 10.67.81.0/24 dev eth0 table main proto kernel scope link src 10.67.81.10 \nlocal 10.67.81.10 dev eth0 table local proto kernel scope host src 10.67.81.10 \nbroadcast 10.67.81.255 dev eth0 table local proto kernel scope link src 10.67.81.10 \nlocal 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1 \nlocal 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1 \nbroadcast 127.255.255.255 dev lo table local proto kernel scope link src 127.0.0.1 \ncomplete\n= ipv6\n1: lo    inet6 ::1/128 scope host \\       valid_lft forever preferred_lft forever\n2: eth0    inet6 fe80::7a:5bff:fe9e:ef5d/64 scope link \\       valid_lft forever preferred_lft forever\n0:\tfrom all lookup local proto kernel\n32766:\tfrom all lookup main proto kernel\nunicast fe80::/64 dev eth0 table main proto kernel scope global metric 256 pref medium\nlocal ::1 dev lo table local proto kernel scope global metric\
      \ 0 pref medium\nlocal fe80::7a:5bff:fe9e:ef5d dev eth0 table local proto kernel scope global metric 0 pref medium\nmulticast ff00::/8 dev eth0 table local proto kernel scope global metric 256 pref medium\ncomplete\n= sysctl\ncore/somaxconn:128\ncore/rmem_default:212992\ncore/rmem_max:4194304\ncore/wmem_default:212992\ncore/wmem_max:4194304\nbridge/bridge-nf-call-arptables:1\nbridge/bridge-nf-call-ip6tables:1\nbridge/bridge-nf-call-iptables:1\nbridge/bridge-nf-filter-pppoe-tagged:0\nbridge/bridge-nf-filter-vlan-tagged:0\nbridge/bridge-nf-pass-vlan-input-dev:0\nipv4/ip_autobind_reuse:0\nipv4/ip_default_ttl:64\nipv4/ip_dynaddr:0\nipv4/ip_early_demux:1\nipv4/ip_forward:0\nipv4/ip_forward_update_priority:1\nipv4/ip_forward_use_pmtu:0\nipv4/ip_local_port_range:32768\t60999\nipv4/ip_local_port_step_width:0\nipv4/ip_local_reserved_ports:\nipv4/ip_no_pmtu_disc:0\nipv4/ip_nonlocal_bind:0\nipv4/ip_unprivileged_port_start:1024\nipv4/icmp_echo_enable_probe:0\nipv4/icmp_echo_ignore_all:0\nipv4/icmp_echo_ignore_broadcasts:1\nipv4/fib_multipath_hash_policy:0\nipv4/fwmark_reflect:0\nipv4/tcp_abort_on_overflow:0\nipv4/tcp_adv_win_scale:1\nipv4/tcp_allowed_congestion_control:reno bbr\nipv4/tcp_app_win:31\nipv4/tcp_autocorking:1\nipv4/tcp_available_congestion_control:reno bbr cubic\nipv4/tcp_backlog_ack_defer:1\nipv4/tcp_base_mss:1024\nipv4/tcp_challenge_ack_limit:2147483647\nipv4/tcp_child_ehash_entries:0\nipv4/tcp_comp_sack_delay_ns:1000000\nipv4/tcp_comp_sack_nr:44\nipv4/tcp_comp_sack_rtt_percent:33\nipv4/tcp_comp_sack_slack_ns:10000\nipv4/tcp_congestion_control:bbr\nipv4/tcp_dsack:1\nipv4/tcp_early_demux:1\nipv4/tcp_early_retrans:3\nipv4/tcp_ecn:2\nipv4/tcp_ecn_fallback:1\nipv4/tcp_ecn_option:2\nipv4/tcp_ecn_option_beacon:3\nipv4/tcp_ehash_entries:-262144\nipv4/tcp_invalid_ratelimit:500\nipv4/tcp_keepalive_intvl:75\nipv4/tcp_keepalive_probes:9\nipv4/tcp_keepalive_time:7200\nipv4/tcp_l3mdev_accept:0\nipv4/tcp_limit_output_bytes:4194304\nipv4/tcp_max_reordering:300\nipv4/tcp_max_syn_backlog:2048\nipv4/tcp_max_tw_buckets:131072\nipv4/tcp_migrate_req:0\nipv4/tcp_min_rtt_wlen:300\nipv4/tcp_min_snd_mss:48\nipv4/tcp_min_tso_segs:2\nipv4/tcp_moderate_rcvbuf:1\nipv4/tcp_mtu_probe_floor:48\nipv4/tcp_mtu_probing:0\nipv4/tcp_no_metrics_save:0\nipv4/tcp_no_ssthresh_metrics_save:1\nipv4/tcp_notsent_lowat:4294967295\nipv4/tcp_orphan_retries:0\nipv4/tcp_pacing_ca_ratio:120\nipv4/tcp_pacing_ss_ratio:200\nipv4/tcp_pingpong_thresh:1\nipv4/tcp_plb_cong_thresh:128\nipv4/tcp_plb_enabled:0\nipv4/tcp_plb_idle_rehash_rounds:3\nipv4/tcp_plb_rehash_rounds:12\nipv4/tcp_plb_suspend_rto_sec:60\nipv4/tcp_probe_interval:600\nipv4/tcp_probe_threshold:8\nipv4/tcp_rcvbuf_low_rtt:0\nipv4/tcp_recovery:1\nipv4/tcp_reflect_tos:0\nipv4/tcp_reordering:3\nipv4/tcp_retrans_collapse:1\nipv4/tcp_retries1:3\nipv4/tcp_retries2:15\nipv4/tcp_rfc1337:0\nipv4/tcp_rmem:4096\t131072\t33554432\nipv4/tcp_rto_max_ms:120000\nipv4/tcp_rto_min_us:200000\nipv4/tcp_sack:1\nipv4/tcp_shrink_window:0\nipv4/tcp_slow_start_after_idle:1\nipv4/tcp_stdurg:0\nipv4/tcp_syn_linear_timeouts:4\nipv4/tcp_syn_retries:6\nipv4/tcp_synack_retries:5\nipv4/tcp_syncookies:1\nipv4/tcp_thin_linear_timeouts:0\nipv4/tcp_timestamps:1\nipv4/tcp_tso_rtt_log:9\nipv4/tcp_tso_win_divisor:3\nipv4/tcp_tw_reuse:2\nipv4/tcp_tw_reuse_delay:1000\nipv4/tcp_window_scaling:1\nipv4/tcp_wmem:4096\t16384\t4194304\nipv4/tcp_workaround_signed_windows:0\nipv4/tcp_fin_timeout:60\nipv4/tcp_fastopen:1\nipv4/udp_child_hash_entries:0\nipv4/udp_early_demux:1\nipv4/udp_hash_entries:-16384\nipv4/udp_l3mdev_accept:0\nipv4/udp_rmem_min:4096\nipv4/udp_wmem_min:4096\nipv6/bindv6only:0\nipv6/ip_nonlocal_bind:0\nnetfilter/nf_conntrack_buckets:262144\nnetfilter/nf_conntrack_max:262144\nnetfilter/nf_conntrack_tcp_be_liberal:0\nnetfilter/nf_conntrack_tcp_ignore_invalid_rst:0\nnetfilter/nf_conntrack_tcp_loose:1\nnetfilter/nf_conntrack_tcp_max_retrans:3\nnetfilter/nf_conntrack_tcp_timeout_close:10\nnetfilter/nf_conntrack_tcp_timeout_close_wait:60\nnetfilter/nf_conntrack_tcp_timeout_established:432000\nnetfilter/nf_conntrack_tcp_timeout_fin_wait:120\nnetfilter/nf_conntrack_tcp_timeout_last_ack:30\n\
      netfilter/nf_conntrack_tcp_timeout_max_retrans:300\nnetfilter/nf_conntrack_tcp_timeout_syn_recv:60\nnetfilter/nf_conntrack_tcp_timeout_syn_sent:120\nnetfilter/nf_conntrack_tcp_timeout_time_wait:120\nnetfilter/nf_conntrack_tcp_timeout_unacknowledged:300\nnetfilter/nf_conntrack_timestamp:0\nnetfilter/nf_conntrack_udp_timeout:30\nnetfilter/nf_conntrack_udp_timeout_stream:120\nipv4/conf/all/forwarding:0\nipv4/conf/default/forwarding:0\nipv4/conf/eth0/forwarding:0\nipv4/conf/lo/forwarding:0\nipv6/conf/all/forwarding:0\nipv6/conf/default/forwarding:0\nipv6/conf/eth0/forwarding:0\nipv6/conf/lo/forwarding:0\nipv4/conf/all/rp_filter:0\nipv4/conf/default/rp_filter:0\nipv4/conf/eth0/rp_filter:0\nipv4/conf/lo/rp_filter:0\nipv4/conf/all/accept_local:0\nipv4/conf/default/accept_local:0\nipv4/conf/eth0/accept_local:0\nipv4/conf/lo/accept_local:0\nipv4/conf/all/route_localnet:0\nipv4/conf/default/route_localnet:0\nipv4/conf/eth0/route_localnet:0\nipv4/conf/lo/route_localnet:0\nipv4/conf/all/arp_filter:0\nipv4/conf/all/arp_ignore:0\nipv4/conf/default/arp_filter:0\nipv4/conf/default/arp_ignore:0\nipv4/conf/eth0/arp_filter:0\nipv4/conf/eth0/arp_ignore:0\nipv4/conf/lo/arp_filter:0\nipv4/conf/lo/arp_ignore:0\nipv4/conf/all/arp_announce:0\nipv4/conf/default/arp_announce:0\nipv4/conf/eth0/arp_announce:0\nipv4/conf/lo/arp_announce:0\nipv4/conf/all/proxy_arp:0\nipv4/conf/default/proxy_arp:0\nipv4/conf/eth0/proxy_arp:0\nipv4/conf/lo/proxy_arp:0\nipv4/conf/all/src_valid_mark:0\nipv6/conf/all/disable_ipv6:0\nipv6/conf/default/disable_ipv6:0\nipv6/conf/eth0/disable_ipv6:0\nipv6/conf/lo/disable_ipv6:0\nipv6/conf/all/accept_ra:1\nipv6/conf/default/accept_ra:1\nipv6/conf/eth0/accept_ra:1\nipv6/conf/lo/accept_ra:1\nipv6/conf/all/proxy_ndp:0\n= firewall iptables\ncomplete\n= firewall ip6tables\ncomplete\n= firewall nft\ncomplete\n= offload\nFeatures for eth0:\nrx-checksumming: on\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: off\nlarge-receive-offload: off [fixed]\nFeatures for lo:\nrx-checksumming: on [fixed]\ntx-checksumming: on\ntcp-segmentation-offload: on\ngeneric-segmentation-offload: on\ngeneric-receive-offload: on\nlarge-receive-offload: off [fixed]\n"
    uptime: 17253.44
  programs:
  - text: "programs 12\nuser 0 root\nuser 65534 name-1\nuser 900 netdiag\nrun 1 104 1725284 1725284 20000 0\t\thead\nrun 2 45 1724491 1724500 20000 0\t\tunshare\nrun 1 92 1725282 1725282 20000 900\t\tsh\nrun 1 34 1724474 1724474 20000 0\t\tlog-shipper\nrun 2 87 1724504 1725273 20000 0\t\tsshd\nrun 7 1 1724447 1725284 20000 0\t\tsh\nrun 1 93 1725282 1725282 20000 0\t\tsudo\nrun 1 91 1725277 1725277 20000 900\t\tsshd\nrun 1 102 1725284 1725284 20000 0\t\ttimeout\nrun 1 48 1724491 1724491 20000 0\t0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-8aab619dcd5fe37bed11a33ec99163a92e15f0398abb4dba770b274a57de9ead.scope\tsleep\nrun 1 85 1724504 1724504 4096 65534\t0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-484ecbaf22fd388046f84e38b3f2d35cc1a0a15cab9f156183d499723ca3e2d0.scope\tnginx\nrun 1 74 1724501 1724501 20000 0\t0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-484ecbaf22fd388046f84e38b3f2d35cc1a0a15cab9f156183d499723ca3e2d0.scope\tnginx\nlrwxrwxrwx 1     0     0 0 Dec 26 01:17 /proc/48/ns/net -> net:[4026533188]\nlrwxrwxrwx 1     0     0 0 Dec 26 01:17 /proc/74/ns/net -> net:[4026533188]\nlrwxrwxrwx 1 65534 65534 0 Dec 26 01:17 /proc/85/ns/net -> net:[4026533188]\n"
    uptime: 17253.52
  resolver:
  - text: |
      conf
      ---
    uptime: 17253.53
  route_rules:
  - text: "0:\tfrom all lookup local\n32766:\tfrom all lookup main\n32767:\tfrom all lookup default\n"
    uptime: 17253.53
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
    uptime: 17253.53
  certificates:
  - text: |
      now 1798247846
    uptime: 17255.86
  forwarding:
  - text: |+
      4026532971 1
      4026533188 48

    uptime: 17255.86
  next_hops:
  - text: |+
      4026532971 1
      4026533188 48

    uptime: 17255.86
  nics:
  - text: ''
    uptime: 17255.86
  packet_filter:
  - text: |
      lost 0 0
    uptime: 17255.86
  tracked_flows:
  - text: |
      size 0
    uptime: 17255.86
  left_open:
  - text: |
      none
    uptime: 17255.92
  sysctl_net:
  - text: "in 4026532971\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:1\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\nin 4026533188\n/proc/sys/net/core/somaxconn:128\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_window_scaling:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 17255.93
