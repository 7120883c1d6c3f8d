host: recorded-node-1
taken: '2026-12-25T20:44:14Z'
root: true
root_reason: ''
host_key: ''
probes:
  bonding:
  - text: |
      none
    uptime: 864.24
  - text: |
      none
    uptime: 867.22
  ipvs:
  - text: |
      absent
    uptime: 864.24
  - text: |
      absent
    uptime: 867.22
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  235405      74    0    0    0     0          0         0     5614      42    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth0/operstate:up
      /sys/class/net/eth0/address:02:6e:64:02:00:0b
      /sys/class/net/lo/flags:0x9
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/lo/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/eth0/mtu:1500
    uptime: 864.24
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  235953      82    0    0    0     0          0         0    22374      46    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/carrier_changes:0
    uptime: 867.22
  keepalived:
  - text: |
      absent
    uptime: 864.24
  - text: |
      absent
    uptime: 867.22
  kernel_tables:
  - text: "4026535294 1\n\nmachine \nMemAvailable:   22998420 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 864.24
  - text: "4026535294 1\n\nmachine \nMemAvailable:   22914132 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 867.22
  tcp_ext:
  - text: |
      4026535294 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 5 4 10 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 5 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 17 0 0 0 0 0 0 0 0 0 0 0 0 0 0 17 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 232089 4566 0 0 0 0 0 189 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 2 64 38 0 0 0 0 0 38 35 0 0 0 0 0 0 0 0 0 35
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 38 35 0 0 5 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6RcvbufErrors Udp6SndbufErrors
      /proc/1/net/snmp6:Six: 29 0 0 0 6 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 864.24
  - text: |
      4026535294 1

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 5 7 10 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 5 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 29 0 0 0 0 0 0 0 0 0 0 0 0 0 0 29 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 232245 21214 0 0 0 0 0 192 0 0 0 0
      /proc/1/net/snmp:Ip: 2 64 41 0 0 0 0 0 41 38 0 0 0 0 0 0 0 0 0 38
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 2 0 0 1 41 47 0 0 5 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 34 0 0 0 7 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 867.22
  sockstat:
  - text: "4026535294 1\n\n/proc/1/net/sockstat:sockets: used 8\n/proc/1/net/sockstat:TCP: inuse 2 orphan 0 tw 0 alloc 3007 mem 915\n/proc/1/net/sockstat:UDP: inuse 0 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 8\n/proc/meminfo:MemTotal:       24681188 kB\n/proc/meminfo:MemAvailable:   22998420 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\nkernel 7.3.0\npage 3608 902\n"
    uptime: 864.24
  - text: |
      4026535294 1

      /proc/1/net/sockstat:sockets: used 8
      /proc/1/net/sockstat:TCP: inuse 2 orphan 0 tw 0 alloc 2595 mem 659
      /proc/1/net/sockstat:UDP: inuse 0 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 8
    uptime: 867.22
  tcp_retransmits:
  - text: |+
      4026535294 1

    uptime: 864.24
  - text: |+
      4026535294 1

    uptime: 867.22
  udp_sockets:
  - text: |+
      4026535294 1

    uptime: 864.24
  - text: |+
      4026535294 1

    uptime: 867.22
  routes:
  - text: |
      4026535294 1

      /proc/1/net/route:eth0 00000000 020212C6 0003 0 00000000 0
      /proc/1/net/route:Iface
    uptime: 864.24
  host_addresses:
  - text: |
      4026535294 1

      /proc/1/net/fib_trie:198.18.2.11

      lo 00:00:00:00:00:00
      eth0 02:2a:d3:5d:82:bf
    uptime: 864.24
  identity:
  - text: |
      hostname=recorded-node-1
      kernel=7.3.0
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 18888 6054 15115 45710 482 0 188 332 0 0
      cpu1 26247 9321 14855 34283 1041 0 646 292 0 0
      btime 1798230591
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 864.24
  keepalived_log:
  - text: |
      absent
    uptime: 864.24
  ports:
  - text: |+
      4026535294 1

    uptime: 864.24
  programs:
  - text: "programs 7\nuser 0 root\nuser 900 netdiag\nrun 1 39 86408 86408 20000 0\t\tsudo\nrun 1 48 86416 86416 20000 0\t\ttimeout\nrun 2 33 86044 86396 20000 0\t\tsshd\nrun 7 1 85983 86417 20000 0\t\tsh\nrun 1 38 86407 86407 20000 900\t\tsh\nrun 1 37 86403 86403 20000 900\t\tsshd\nrun 1 51 86417 86417 20000 0\t\thead\n"
    uptime: 864.24
  route_rules:
  - text: |
      one network
    uptime: 864.24
  rp_filter:
  - text: |
      in 4026535294
      lo/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      eth0/rp_filter:0
    uptime: 864.24
  silent_peers:
  - text: |
      read 1
    uptime: 864.24
  veths:
  - text: |+
      4026535294 1


    uptime: 864.24
  vhost:
  - text: |
      absent
    uptime: 864.24
  listen_queues:
  - text: |
      in 4026535294
      0      128    0.0.0.0:22 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22    [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 864.28
  - text: ''
    uptime: 864.53
  - text: ''
    uptime: 867.22
  qdisc:
  - text: "in 4026535294\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 864.37
  - text: "in 4026535294\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 867.25
  units:
  - text: "way process 44 (sh) S 43 38 38 0 -1 4194624 123 60 0 0 0 0 0 0 39 19 1 0 86414 4001792 585 18446744073709551615 94736181325824 94736181402553 140733601747408 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94736181431856 94736181436992 94736726720512 140733601754895 140733601754898 140733601754898 140733601755116 0 \nway process 43 (sh) S 40 38 38 0 -1 4194368 214 0 0 0 0 0 0 0 20 0 1 0 86414 3772416 417 18446744073709551615 94736181325824 94736181402553 140733601747408 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94736181431856 94736181436992 94736726720512 140733601754895 140733601754898 140733601754898 140733601755116 0 \nway process 40 (sh) S 39 38 38 0 -1 4194304 318 105 0 0 0 0 0 0 20 0 1 0 86410 3129344 583 18446744073709551615 94736181325824 94736181402553 140733601747408 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94736181431856 94736181436992 94736726720512 140733601754895 140733601754898 140733601754898 140733601755116 0 \nway process 39 (sudo) S 38 38 38 0 -1 4194560 253 0 0 0 0 0 0 0 20 0 1 0 86408 7028736 1072 18446744073709551615 94722791854080 94722792039057 140735377068048 0 0 0 0 0 134969863 1 0 0 17 1 0 0 0 0 0 94722792102672 94722792112888 94723028443136 140735377075965 140735377075976 140735377075976 140735377076202 0 \nway process 38 (sh) S 37 38 38 0 -1 4194560 194 0 0 0 0 0 0 0 20 0 1 0 86407 2654208 394 18446744073709551615 94597445627904 94597445704633 140723463501584 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94597445733936 94597445739072 94597520207872 140723463507727 140723463507744 140723463507744 140723463507952 0 \nway process 37 (sshd) S 35 35 35 0 -1 4194624 332 0 0 0 0 0 0 0 20 0 1 0 86403 17711104 1534 18446744073709551615 94303465979904 94303466824589 140724510437568 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 94303467177840 94303467194000 94304091803648 140724510445389 140724510445413 140724510445413 140724510445545 0 \nway process 35 (sshd) S 33 35 35 0 -1 4194560 642 284 0 0 0 0 0 0 20 0 1 0 86396 17072128 2493 18446744073709551615 94303465979904 94303466824589 140724510437568 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94303467177840 94303467194000 94304091803648 140724510445389 140724510445413 140724510445413 140724510445545 0 \nway process 33 (sshd) S 1 0 0 0 -1 4194560 560 547 0 0 1 0 0 0 20 0 1 0 86044 15826944 2277 18446744073709551615 94292933033984 94292933878669 140736082864528 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94292934231920 94292934248080 94293481611264 140736082870096 140736082870117 140736082870117 140736082870249 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 230 2646 0 0 0 0 3 0 20 0 1 0 85983 2654208 365 18446744073709551615 93895329165312 93895329242041 140721987159792 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 93895329271344 93895329276480 93896121319424 140721987161924 140721987161964 140721987161964 140721987162096 0 \nway connection 198.18.2.1 42436 198.18.2.11 22\nway netns 4026535294\nmanager sysv\n---\nway route 198.18.2.1 from 198.18.2.11 dev eth0 uid 0 \\    cache \n"
    uptime: 864.38
  netns:
  - text: "total 1 own 4026535294 \nunread \n4026535294 1 16\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 230 2646 0 0 0 0 3 0 20 0 1 0 85983 2654208 365 18446744073709551615 93895329165312 93895329242041 140721987159792 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 93895329271344 93895329276480 93896121319424 140721987161924 140721987161964 140721987161964 140721987162096 0\n/proc/1/cgroup:9:name=systemd:/\n/proc/1/cgroup:8:pids:/\n/proc/1/cgroup:7:blkio:/\n/proc/1/cgroup:6:freezer:/\n/proc/1/cgroup:5:devices:/\n/proc/1/cgroup:4:memory:/\n/proc/1/cgroup:3:cpuset:/\n/proc/1/cgroup:2:cpuacct:/\n/proc/1/cgroup:1:cpu:/\n/proc/1/cgroup:0::/\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 230 2646 0 0 0 0 3 0 20 0 1 0 85983 2654208 365 18446744073709551615 93895329165312 93895329242041 140721987159792 0 0 0 0 3 65536 1 0 0 17 1 0 0 0 0 0 93895329271344 93895329276480 93896121319424 140721987161924 140721987161964 140721987161964 140721987162096 0\n/proc/self/status:CapEff:\t000001fff4bcffff\n\n\n"
    uptime: 864.4
  socket_fds:
  - text: "unwalked 14\ndetached 0\ntuns 0\nlost 0\ntotal 3\nholds 35 unread=3\n\n/proc/35/stat:35 (sshd) S 33 35 35 0 -1 4194560 642 284 0 0 0 0 0 0 20 0 1 0 86396 17072128 2493 18446744073709551615 94303465979904 94303466824589 140724510437568 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94303467177840 94303467194000 94304091803648 140724510445389 140724510445413 140724510445413 140724510445545 0\n/proc/35/limits:Max open files            20000                20000                files     \n/proc/35/cgroup:9:name=systemd:/\n/proc/35/cgroup:8:pids:/\n/proc/35/cgroup:4:memory:/\n/proc/35/cgroup:3:cpuset:/\n/proc/35/cgroup:2:cpuacct:/\n/proc/35/cgroup:1:cpu:/\n/proc/35/cgroup:0::/\n\ndr-x------ 2 0 0 6 Dec 25 20:44 /proc/35/fd\nlrwxrwxrwx 1 0 0 0 Dec 25 20:44 /proc/35/ns/net -> net:[4026535294]\n"
    uptime: 864.41
  acceptors:
  - text: |
      none
    uptime: 864.45
  addresses:
  - text: |
      4026535294 1

      /proc/1/net/if_inet6:

      via eth0 020212C6 02:2a:d3:5d:82:bf
      198.18.2.1       0x1         0x2         02:bf:e5:7d:1a:b0     *        eth0

      2: eth0    inet 198.18.2.11/24 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 864.46
  clock:
  - text: |
      now 1798231456
      clocksource tsc
      daemon none
    uptime: 864.47
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 864.48
  expected_paths:
  - text: |
      unasked
    uptime: 864.48
  flow_attempts:
  - text: |
      unasked
    uptime: 864.48
  flow_capture:
  - text: |
      unasked
    uptime: 864.48
  flow_filter:
  - text: |
      unasked
    uptime: 864.49
  flow_route:
  - text: |
      unasked
    uptime: 864.49
  flow_seen:
  - text: |
      unasked
    uptime: 864.49
  kernel_log:
  - text: |
      dmesg [    0.000000] Linux version 7.3.0-fc-v793 (builder@localhost) (clang version 23.1.0, LLD 23.1.0) #1 SMP PREEMPT_DYNAMIC Tue Jan  1 00:00:00 UTC 1980
      60 440.313005 860.385341 port14: entered promiscuous mode
    uptime: 864.49
  resolver:
  - text: |
      conf
      ---
    uptime: 864.52
  certificates:
  - text: |
      now 1798231458
    uptime: 867.22
  forwarding:
  - text: |+
      4026535294 1

    uptime: 867.22
  next_hops:
  - text: |+
      4026535294 1

    uptime: 867.22
  nics:
  - text: ''
    uptime: 867.22
  packet_filter:
  - text: |
      lost 0 0
    uptime: 867.22
  sysctl_net:
  - text: "in 4026535294\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 867.22
  tracked_flows:
  - text: |
      size 0
    uptime: 867.22
  left_open:
  - text: |
      none
    uptime: 867.25
