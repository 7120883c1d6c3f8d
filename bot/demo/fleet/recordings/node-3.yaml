host: recorded-node-3
taken: '2026-12-25T20:44:22Z'
root: true
root_reason: ''
host_key: ''
probes:
  bonding:
  - text: |
      none
    uptime: 871.21
  - text: |
      none
    uptime: 874.16
  ipvs:
  - text: |
      absent
    uptime: 871.21
  - text: |
      absent
    uptime: 874.16
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0: 1297605   14381    0    0    0     0          0         0   663606    6576    0    0    0     0       0          0
      /proc/net/dev:veth-nginx:  644034    6339    0    0    0     0          0         0  1047990   14114    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth0/operstate:up
      /sys/class/net/eth0/address:02:6e:64:02:00:0d
      /sys/class/net/veth-nginx/uevent:INTERFACE=veth-nginx
      /sys/class/net/veth-nginx/uevent:IFINDEX=3
      /sys/class/net/lo/flags:0x9
      /sys/class/net/veth-nginx/carrier_changes:2
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/veth-nginx/address:56:c7:40:da:74:85
      /sys/class/net/veth-nginx/mtu:1500
      /sys/class/net/lo/carrier:1
      /sys/class/net/veth-nginx/flags:0x1003
      /sys/class/net/veth-nginx/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/veth-nginx/tx_queue_len:1000
      /sys/class/net/veth-nginx/operstate:up
      /sys/class/net/eth0/mtu:1500
    uptime: 871.21
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0: 1670569   19446    0    0    0     0          0         0   950578    9038    0    0    0     0       0          0
      /proc/net/dev:veth-nginx:  905850    8795    0    0    0     0          0         0  1420414   19171    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/veth-nginx/carrier_changes:2
    uptime: 874.16
  keepalived:
  - text: |
      absent
    uptime: 871.21
  - text: |
      absent
    uptime: 874.16
  kernel_tables:
  - text: "4026535509 48\n4026535430 1\n\nmachine \nMemAvailable:   22949912 kB\n/proc/48/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/48/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 871.21
  - text: "4026535509 48\n4026535430 1\n\nmachine \nMemAvailable:   22870880 kB\n/proc/48/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/48/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 874.16
  tcp_ext:
  - text: |
      4026535509 48
      4026535430 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/48/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 131 0 0 4857 4857 0 3044 1403 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 7 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 7 2794 0 0 0 0 0 0 0 0 0 0 0 0 0 0 2794 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/48/net/netstat:IpExt: 0 0 0 0 0 0 849878 554772 0 0 0 0 0 14106 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/48/net/snmp:Ip: 2 64 14106 0 0 0 0 0 14106 6331 0 0 0 0 0 0 0 0 0 6331
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/48/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/48/net/snmp:Tcp: 1 200 120000 -1 0 1653 0 0 262 14106 6331 7 0 86 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/48/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6RcvbufErrors Udp6SndbufErrors
      /proc/48/net/snmp6:Six: 7 0 0 0 7 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 6 4 10 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 8 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 16 0 0 0 0 0 0 0 0 0 0 0 0 0 0 16 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 1648559 1420876 0 0 0 0 0 20823 0 0 0 0
      /proc/1/net/snmp:Ip: 1 64 20672 0 0 20613 0 0 59 60 0 0 0 0 0 0 0 0 0 20673
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 3 0 0 0 0 0 0 0 3 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 59 57 0 0 26 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 40 0 0 0 14 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 871.21
  - text: |
      4026535509 48
      4026535430 1

      /proc/48/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 166 0 0 6292 6292 0 4250 2028 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 14 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 14 4042 0 0 0 0 0 0 0 0 0 0 0 0 0 0 4042 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/48/net/netstat:IpExt: 0 0 0 0 0 0 1151504 782204 0 0 0 0 0 19163 0 0 0 0
      /proc/48/net/snmp:Ip: 2 64 19163 0 0 0 0 0 19163 8787 0 0 0 0 0 0 0 0 0 8787
      /proc/48/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/48/net/snmp:Tcp: 1 200 120000 -1 0 2236 0 0 222 19163 8787 14 0 86 0
      /proc/48/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/48/net/snmp6:Six: 7 0 0 0 7 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 6 8 11 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 8 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 34 0 0 0 0 0 0 0 0 0 0 0 0 0 0 34 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 2177877 1974950 0 0 0 0 0 28341 0 0 0 0
      /proc/1/net/snmp:Ip: 1 64 28190 0 0 28126 0 0 64 65 0 0 0 0 0 0 0 0 0 28191
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 3 0 0 0 0 0 0 0 3 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 64 75 0 0 26 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 43 0 0 0 15 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 874.16
  sockstat:
  - text: "4026535509 48\n4026535430 1\n\n/proc/48/net/sockstat:sockets: used 265\n/proc/48/net/sockstat:TCP: inuse 263 orphan 0 tw 0 alloc 3149 mem 915\n/proc/48/net/sockstat:UDP: inuse 0 mem 0\n/proc/48/net/sockstat6:TCP6: inuse 0\n/proc/48/net/sockstat6:UDP6: inuse 0\n/proc/48/net/protocols:sockets: listed 265\n/proc/1/net/sockstat:sockets: used 8\n/proc/1/net/sockstat:TCP: inuse 2 orphan 0 tw 0 alloc 3149 mem 915\n/proc/1/net/sockstat:UDP: inuse 0 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 8\n/proc/meminfo:MemTotal:       24681188 kB\n/proc/meminfo:MemAvailable:   22949912 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\nkernel 7.3.0\npage 3608 902\n"
    uptime: 871.21
  - text: |
      4026535509 48
      4026535430 1

      /proc/48/net/sockstat:sockets: used 225
      /proc/48/net/sockstat:TCP: inuse 223 orphan 0 tw 0 alloc 3118 mem 915
      /proc/48/net/sockstat:UDP: inuse 0 mem 0
      /proc/48/net/sockstat6:TCP6: inuse 0
      /proc/48/net/sockstat6:UDP6: inuse 0
      /proc/48/net/protocols:sockets: listed 225
      /proc/1/net/sockstat:sockets: used 8
      /proc/1/net/sockstat:TCP: inuse 2 orphan 0 tw 0 alloc 3118 mem 915
      /proc/1/net/sockstat:UDP: inuse 0 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 8
    uptime: 874.16
  tcp_retransmits:
  - text: |+
      4026535509 48
      4026535430 1

    uptime: 871.21
  - text: |
      4026535509 48
      4026535430 1

      row 4026535509 SYN-RECV 0 10.67.81.10:80 198.18.2.2:46042 2 0 0 0 0
      row 4026535509 SYN-RECV 0 10.67.81.10:80 198.18.2.2:46114 2 0 0 0 0
      row 4026535509 SYN-RECV 0 10.67.81.10:80 198.18.2.2:46072 2 0 0 0 0
      row 4026535509 SYN-RECV 0 10.67.81.10:80 198.18.2.2:46076 2 0 0 0 0
      row 4026535509 SYN-RECV 0 10.67.81.10:80 198.18.2.2:46082 2 0 0 0 0
      row 4026535509 SYN-RECV 0 10.67.81.10:80 198.18.2.2:46056 2 0 0 0 0
      row 4026535509 SYN-RECV 0 10.67.81.10:80 198.18.2.2:46098 2 0 0 0 0
    uptime: 874.29
  udp_sockets:
  - text: |+
      4026535509 48
      4026535430 1

    uptime: 871.21
  - text: |+
      4026535509 48
      4026535430 1

    uptime: 874.16
  routes:
  - text: |
      4026535509 48
      4026535430 1

      /proc/48/net/route:eth0 00000000 0151430A 0003 0 00000000 0
      /proc/48/net/route:Iface
      /proc/1/net/route:eth0 00000000 020212C6 0003 0 00000000 0
      /proc/1/net/route:veth-nginx
      /proc/1/net/route:Iface
    uptime: 871.21
  host_addresses:
  - text: |
      4026535509 48
      4026535430 1

      /proc/48/net/fib_trie:10.67.81.10
      /proc/1/net/fib_trie:10.67.81.1
      /proc/1/net/fib_trie:198.18.2.13

      lo 00:00:00:00:00:00
      eth0 02:bf:02:21:47:72
      veth-nginx 02:63:33:e7:aa:1a
    uptime: 871.21
  identity:
  - text: |
      hostname=recorded-node-3
      kernel=7.3.0
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 19345 6065 15327 45710 482 0 197 341 0 0
      cpu1 26548 9593 14960 34283 1041 0 654 303 0 0
      btime 1798230591
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 871.21
  keepalived_log:
  - text: |
      absent
    uptime: 871.21
  ports:
  - text: |+
      4026535509 48
      4026535430 1

    uptime: 871.21
  rp_filter:
  - text: |
      in 4026535430
      lo/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      veth-nginx/rp_filter:0
      eth0/rp_filter:0
    uptime: 871.21
  silent_peers:
  - text: |
      read 2
    uptime: 871.21
  veths:
  - text: |+
      4026535509 48
      4026535430 1


    uptime: 871.21
  vhost:
  - text: |
      absent
    uptime: 871.21
  listen_queues:
  - text: |
      in 4026535509 871.31
      129    128    0.0.0.0:80 0.0.0.0:* ino:529103 sk:2478 cgroup:/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-19b302d032099898e78e7a6e3397294d40d7c3f3a95e9a1901e06ed2edf7d44d.scope <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d4923)
      in 4026535430
      0      128    0.0.0.0:22 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22    [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 871.31
  - text: |
      in 4026535509 872.68
      129    128    0.0.0.0:80 0.0.0.0:* ino:529103 sk:2478 cgroup:/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-19b302d032099898e78e7a6e3397294d40d7c3f3a95e9a1901e06ed2edf7d44d.scope <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d5575)
    uptime: 872.68
  - text: |
      in 4026535509 874.23
      129    128    0.0.0.0:80 0.0.0.0:* ino:529103 sk:2478 cgroup:/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-19b302d032099898e78e7a6e3397294d40d7c3f3a95e9a1901e06ed2edf7d44d.scope <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d6391)
      waits 80 129 2.92 129 0 300
    uptime: 874.23
  qdisc:
  - text: "in 4026535430\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev veth-nginx root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 871.45
  - text: "in 4026535430\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev veth-nginx root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 874.27
  units:
  - text: "way process 102 (sh) S 101 96 96 0 -1 4194624 122 60 0 0 0 0 0 0 39 19 1 0 87096 4001792 582 18446744073709551615 94656919093248 94656919169977 140720323925008 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94656919199280 94656919204416 94657301172224 140720323931919 140720323931922 140720323931922 140720323932140 0 \nway process 101 (sh) S 98 96 96 0 -1 4194368 216 0 0 0 0 0 0 0 20 0 1 0 87094 3772416 417 18446744073709551615 94656919093248 94656919169977 140720323925008 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94656919199280 94656919204416 94657301172224 140720323931919 140720323931922 140720323931922 140720323932140 0 \nway process 98 (sh) S 97 96 96 0 -1 4194304 316 107 0 0 0 0 0 0 20 0 1 0 87089 3129344 550 18446744073709551615 94656919093248 94656919169977 140720323925008 0 0 0 0 0 65536 1 0 0 17 1 0 0 0 0 0 94656919199280 94656919204416 94657301172224 140720323931919 140720323931922 140720323931922 140720323932140 0 \nway process 97 (sudo) S 96 96 96 0 -1 4194560 254 0 0 0 0 0 0 0 20 0 1 0 87084 7028736 1086 18446744073709551615 94503907028992 94503907213969 140732658114224 0 0 0 0 0 134969863 1 0 0 17 1 0 0 0 0 0 94503907277584 94503907287800 94503946936320 140732658122493 140732658122504 140732658122504 140732658122730 0 \nway process 96 (sh) S 95 96 96 0 -1 4194560 198 0 0 0 0 0 0 0 20 0 1 0 87084 2654208 364 18446744073709551615 94568748539904 94568748616633 140721683893696 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94568748645936 94568748651072 94569163100160 140721683902223 140721683902240 140721683902240 140721683902448 0 \nway process 95 (sshd) S 93 93 93 0 -1 4194624 339 0 0 0 0 0 0 0 20 0 1 0 87079 17674240 1475 18446744073709551615 94215289659392 94215290504077 140735228856928 0 0 0 0 4096 65536 1 0 0 17 1 0 0 0 0 0 94215290857328 94215290873488 94216212307968 140735228862285 140735228862309 140735228862309 140735228862441 0 \nway process 93 (sshd) S 91 93 93 0 -1 4194560 645 292 0 0 0 1 0 0 20 0 1 0 87069 17072128 2471 18446744073709551615 94215289659392 94215290504077 140735228856928 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94215290857328 94215290873488 94216212307968 140735228862285 140735228862309 140735228862309 140735228862441 0 \nway process 91 (sshd) S 1 0 0 0 -1 4194560 560 547 0 0 0 0 0 0 20 0 1 0 86146 15826944 2266 18446744073709551615 94252559777792 94252560622477 140737129509968 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94252560975728 94252560991888 94253192065024 140737129512784 140737129512805 140737129512805 140737129512937 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 231 5195 0 0 0 0 7 1 20 0 1 0 85989 2654208 364 18446744073709551615 94876498337792 94876498414521 140721722744256 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94876498443824 94876498448960 94877243920384 140721722752836 140721722752876 140721722752876 140721722753008 0 \nway connection 198.18.2.1 46910 198.18.2.13 22\nway netns 4026535430\nmanager sysv\nlog-shipper 34\nnginx 75\n---\n1 0 85989\n101 98 87094\n102 101 87096\n104 102 87098\n106 104 87099\n107 104 87099\n108 106 87100\n109 107 87102\n128 108 87147\n129 128 87147\n130 128 87147\n34 1 86053\n45 1 86095\n48 45 86096\n72 1 86128\n75 72 86131\n90 75 86145\n91 1 86146\n93 91 87069\n95 93 87079\n96 95 87084\n97 96 87084\n98 97 87089\nway route 198.18.2.1 from 198.18.2.13 dev eth0 uid 0 \\    cache \n"
    uptime: 871.47
  netns:
  - text: "total 2 own 4026535430 \nunread \n4026535509 48 3\n4026535430 1 20\n\n/proc/48/stat:48 (sleep) S 45 45 45 0 -1 4194560 278 654 0 0 0 0 0 0 20 0 1 0 86096 2560000 318 18446744073709551615 94522660536320 94522660554249 140734280958656 0 0 0 0 7 0 1 0 0 17 1 0 0 0 0 0 94522660568336 94522660569600 94523564281856 140734280965974 140734280965989 140734280965989 140734280966121 0\n/proc/48/cgroup:9:name=systemd:/\n/proc/48/cgroup:8:pids:/\n/proc/48/cgroup:7:blkio:/\n/proc/48/cgroup:6:freezer:/\n/proc/48/cgroup:5:devices:/\n/proc/48/cgroup:4:memory:/\n/proc/48/cgroup:3:cpuset:/\n/proc/48/cgroup:2:cpuacct:/\n/proc/48/cgroup:1:cpu:/\n/proc/48/cgroup:0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-b4a6f408f570497017a071237b1ea9b0b633dcc7d481b2a558bba7ee3d6c3144.scope\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 231 5195 0 0 0 0 7 1 20 0 1 0 85989 2654208 364 18446744073709551615 94876498337792 94876498414521 140721722744256 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94876498443824 94876498448960 94877243920384 140721722752836 140721722752876 140721722752876 140721722753008 0\n/proc/1/cgroup:9:name=systemd:/\n/proc/1/cgroup:8:pids:/\n/proc/1/cgroup:7:blkio:/\n/proc/1/cgroup:6:freezer:/\n/proc/1/cgroup:5:devices:/\n/proc/1/cgroup:4:memory:/\n/proc/1/cgroup:3:cpuset:/\n/proc/1/cgroup:2:cpuacct:/\n/proc/1/cgroup:1:cpu:/\n/proc/1/cgroup:0::/\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 231 5195 0 0 0 0 7 1 20 0 1 0 85989 2654208 364 18446744073709551615 94876498337792 94876498414521 140721722744256 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 94876498443824 94876498448960 94877243920384 140721722752836 140721722752876 140721722752876 140721722753008 0\n/proc/self/status:CapEff:\t000001fff4bcffff\n\nshop-6d4cf56db6-x7k2p_web_nginx-19b302d032099898e78e7a6e3397294d40d7c3f3a95e9a1901e06ed2edf7d44d.log\n\nweb_shop-6d4cf56db6-x7k2p_3f0c9a52-7be1-4a8e-9d0b-5c1e6f7a2d43\n"
    uptime: 871.49
  socket_fds:
  - text: "unwalked 17\ndetached 0\ntuns 0\nlost 0\ntotal 12\nowner 529103 90\nholds 93 unread=3\nholds 90 listen=1 unread=8\n\n/proc/93/stat:93 (sshd) S 91 93 93 0 -1 4194560 645 292 0 0 0 1 0 0 20 0 1 0 87069 17072128 2471 18446744073709551615 94215289659392 94215290504077 140735228856928 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94215290857328 94215290873488 94216212307968 140735228862285 140735228862309 140735228862309 140735228862441 0\n/proc/93/limits:Max open files            20000                20000                files     \n/proc/93/cgroup:9:name=systemd:/\n/proc/93/cgroup:8:pids:/\n/proc/93/cgroup:4:memory:/\n/proc/93/cgroup:3:cpuset:/\n/proc/93/cgroup:2:cpuacct:/\n/proc/93/cgroup:1:cpu:/\n/proc/93/cgroup:0::/\n/proc/90/stat:90 (nginx) S 75 72 72 0 -1 4194624 445 0 0 0 1 10 0 0 20 0 1 0 86145 13025280 1677 18446744073709551615 94404043395072 94404044178561 140729614215344 0 0 0 0 1073745920 402745863 1 0 0 17 1 0 0 0 0 0 94404044413008 94404044514080 94404123717632 140729614221115 140729614221156 140729614221156 140729614221288 0\n/proc/90/limits:Max open files            4096                 4096                 files     \n/proc/90/cgroup:9:name=systemd:/\n/proc/90/cgroup:8:pids:/\n/proc/90/cgroup:4:memory:/\n/proc/90/cgroup:3:cpuset:/\n/proc/90/cgroup:2:cpuacct:/\n/proc/90/cgroup:1:cpu:/\n/proc/90/cgroup:0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-19b302d032099898e78e7a6e3397294d40d7c3f3a95e9a1901e06ed2edf7d44d.scope\n\ndr-x------ 2 65534 65534 9 Dec 25 20:44 /proc/90/fd\nlrwxrwxrwx 1 65534 65534 0 Dec 25 20:44 /proc/90/ns/net -> net:[4026535509]\ndr-x------ 2     0     0 6 Dec 25 20:44 /proc/93/fd\nlrwxrwxrwx 1     0     0 0 Dec 25 20:44 /proc/93/ns/net -> net:[4026535430]\n"
    uptime: 871.51
  acceptors:
  - text: "holds 90 529103 9\n/proc/90/limits:Max open files            4096                 4096                 files     \n/proc/90/comm:nginx\nlook 1\n/proc/90/task/90/stat:90 (nginx) S 75 72 72 0 -1 4194624 445 0 0 0 1 10 0 0 20 0 1 0 86145 13025280 1677 18446744073709551615 94404043395072 94404044178561 140729614215344 0 0 0 0 1073745920 402745863 1 0 0 17 1 0 0 0 0 0 94404044413008 94404044514080 94404123717632 140729614221115 140729614221156 140729614221156 140729614221288 0\n/proc/90/task/90/wchan:do_epoll_wait\nlook 2\n/proc/90/task/90/stat:90 (nginx) S 75 72 72 0 -1 4194624 445 0 0 0 1 10 0 0 20 0 1 0 86145 13025280 1677 18446744073709551615 94404043395072 94404044178561 140729614215344 0 0 0 0 1073745920 402745863 1 0 0 17 1 0 0 0 0 0 94404044413008 94404044514080 94404123717632 140729614221115 140729614221156 140729614221156 140729614221288 0\n/proc/90/task/90/wchan:anon_pipe_write\nlook 3\n/proc/90/task/90/stat:90 (nginx) S 75 72 72 0 -1 4194624 445 0 0 0 1 10 0 0 20 0 1 0 86145 13025280 1677 18446744073709551615 94404043395072 94404044178561 140729614215344 0 0 0 0 1073745920 402745863 1 0 0 17 1 0 0 0 0 0 94404044413008 94404044514080 94404123717632 140729614221115 140729614221156 140729614221156 140729614221288 0\n/proc/90/task/90/wchan:anon_pipe_write\n"
    uptime: 871.56
  addresses:
  - text: |
      4026535509 48
      4026535430 1

      /proc/48/net/if_inet6:

      via eth0 020212C6 02:bf:02:21:47:72
      198.18.2.1       0x1         0x2         02:bf:e5:7d:1a:b0     *        eth0
      198.18.2.2       0x1         0x2         02:c4:44:8b:94:50     *        eth0

      2: eth0    inet 198.18.2.13/24 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 872.05
  clock:
  - text: |
      now 1798231463
      clocksource tsc
      daemon none
    uptime: 872.07
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 872.07
  expected_paths:
  - text: |
      unasked
    uptime: 872.07
  flow_attempts:
  - text: |
      unasked
    uptime: 872.08
  flow_capture:
  - text: |
      unasked
    uptime: 872.09
  flow_filter:
  - text: |
      unasked
    uptime: 872.09
  flow_route:
  - text: |
      unasked
    uptime: 872.1
  flow_seen:
  - text: |
      unasked
    uptime: 872.1
  kernel_log:
  - text: |
      dmesg [    0.000000] Linux version 7.3.0-fc-v793 (builder@localhost) (clang version 23.1.0, LLD 23.1.0) #1 SMP PREEMPT_DYNAMIC Tue Jan  1 00:00:00 UTC 1980
      60 440.313005 860.385341 port14: entered promiscuous mode
    uptime: 872.1
  programs:
  - text: "programs 12\nuser 0 root\nuser 65534 name-1\nuser 900 netdiag\nrun 7 1 85989 87100 20000 0\t\tsh\nrun 2 45 86095 86128 20000 0\t\tunshare\nrun 1 34 86053 86053 20000 0\t\tlog-shipper\nrun 1 95 87079 87079 20000 900\t\tsshd\nrun 2 91 86146 87069 20000 0\t\tsshd\nrun 1 96 87084 87084 20000 900\t\tsh\nrun 1 109 87102 87102 20000 0\t\thead\nrun 1 106 87099 87099 20000 0\t\ttimeout\nrun 1 97 87084 87084 20000 0\t\tsudo\nrun 1 75 86131 86131 20000 0\t0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-19b302d032099898e78e7a6e3397294d40d7c3f3a95e9a1901e06ed2edf7d44d.scope\tnginx\nrun 1 48 86096 86096 20000 0\t0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-b4a6f408f570497017a071237b1ea9b0b633dcc7d481b2a558bba7ee3d6c3144.scope\tsleep\nrun 1 90 86145 86145 4096 65534\t0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod3f0c9a52_7be1_4a8e_9d0b_5c1e6f7a2d43.slice/cri-containerd-19b302d032099898e78e7a6e3397294d40d7c3f3a95e9a1901e06ed2edf7d44d.scope\tnginx\nlrwxrwxrwx 1     0     0 0 Dec 25 20:44 /proc/48/ns/net -> net:[4026535509]\nlrwxrwxrwx 1     0     0 0 Dec 25 20:44 /proc/75/ns/net -> net:[4026535509]\nlrwxrwxrwx 1 65534 65534 0 Dec 25 20:44 /proc/90/ns/net -> net:[4026535509]\n"
    uptime: 872.12
  resolver:
  - text: |
      conf
      ---
    uptime: 872.13
  route_rules:
  - text: "0:\tfrom all lookup local\n32766:\tfrom all lookup main\n32767:\tfrom all lookup default\n"
    uptime: 872.14
  certificates:
  - text: |
      now 1798231465
    uptime: 874.16
  forwarding:
  - text: |+
      4026535509 48
      4026535430 1

    uptime: 874.16
  next_hops:
  - text: |+
      4026535509 48
      4026535430 1

    uptime: 874.16
  nics:
  - text: ''
    uptime: 874.16
  packet_filter:
  - text: |
      lost 0 0
    uptime: 874.16
  tracked_flows:
  - text: |
      size 0
    uptime: 874.16
  left_open:
  - text: |
      none
    uptime: 874.27
  sysctl_net:
  - text: "in 4026535430\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:1\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\nin 4026535509\n/proc/sys/net/core/somaxconn:128\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 874.27
