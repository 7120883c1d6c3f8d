host: recorded-node-2
taken: '2026-12-25T20:44:18Z'
root: true
root_reason: ''
host_key: ''
probes:
  bonding:
  - text: |
      none
    uptime: 867.6
  - text: |
      none
    uptime: 870.57
  ipvs:
  - text: |
      absent
    uptime: 867.6
  - text: |
      absent
    uptime: 870.57
  links:
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  536779    4451    0    0    0     0          0         0   225634    3092    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/uevent:INTERFACE=lo
      /sys/class/net/lo/uevent:IFINDEX=1
      /sys/class/net/lo/carrier_changes:0
      /sys/class/net/lo/operstate:unknown
      /sys/class/net/lo/mtu:65536
      /sys/class/net/eth0/tx_queue_len:1000
      /sys/class/net/eth0/operstate:up
      /sys/class/net/eth0/address:02:6e:64:02:00:0c
      /sys/class/net/lo/flags:0x9
      /sys/class/net/lo/tx_queue_len:1000
      /sys/class/net/eth0/uevent:INTERFACE=eth0
      /sys/class/net/eth0/uevent:IFINDEX=2
      /sys/class/net/eth0/flags:0x1003
      /sys/class/net/lo/carrier:1
      /sys/class/net/eth0/carrier:1
      /sys/class/net/eth0/mtu:1500
    uptime: 867.6
  - text: |
      /proc/net/dev:Inter-|   Receive                                                |  Transmit
      /proc/net/dev: face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
      /proc/net/dev:    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0
      /proc/net/dev:  eth0:  599243    5355    0    0    0     0          0         0   290512    3711    0    0    0     0       0          0
      /sys/class/net/eth0/carrier_changes:2
      /sys/class/net/lo/carrier_changes:0
    uptime: 870.57
  keepalived:
  - text: |
      absent
    uptime: 867.6
  - text: |
      absent
    uptime: 870.57
  kernel_tables:
  - text: "4026535158 1\n\nmachine \nMemAvailable:   22910784 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 867.6
  - text: "4026535158 1\n\nmachine \nMemAvailable:   22979364 kB\n/proc/1/net/stat/nf_conntrack:entries clashres invalid insert_failed drop early_drop\n/proc/1/net/stat/nf_conntrack:00000000 00000000 00000000 00000000 00000000 00000000\n"
    uptime: 870.57
  tcp_ext:
  - text: |
      4026535158 1

      TcpExt: SyncookiesSent SyncookiesRecv SyncookiesFailed EmbryonicRsts PruneCalled RcvPruned OfoPruned OutOfWindowIcmps LockDroppedIcmps ArpFilter TW TWRecycled TWKilled PAWSActive PAWSEstab BeyondWindow TSEcrRejected PAWSOldAck PAWSTimewait DelayedACKs DelayedACKLocked DelayedACKLost ListenOverflows ListenDrops TCPHPHits TCPPureAcks TCPHPAcks TCPRenoRecovery TCPSackRecovery TCPSACKReneging TCPSACKReorder TCPRenoReorder TCPTSReorder TCPFullUndo TCPPartialUndo TCPDSACKUndo TCPLossUndo TCPLostRetransmit TCPRenoFailures TCPSackFailures TCPLossFailures TCPFastRetrans TCPSlowStartRetrans TCPTimeouts TCPLossProbes TCPLossProbeRecovery TCPRenoRecoveryFail TCPSackRecoveryFail TCPRcvCollapsed TCPBacklogCoalesce TCPDSACKOldSent TCPDSACKOfoSent TCPDSACKRecv TCPDSACKOfoRecv TCPAbortOnData TCPAbortOnClose TCPAbortOnMemory TCPAbortOnTimeout TCPAbortOnLinger TCPAbortFailed TCPMemoryPressures TCPMemoryPressuresChrono TCPSACKDiscard TCPDSACKIgnoredOld TCPDSACKIgnoredNoUndo TCPSpuriousRTOs TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure TCPSackShifted TCPSackMerged TCPSackShiftFallback TCPBacklogDrop PFMemallocDrop TCPMinTTLDrop TCPDeferAcceptDrop IPReversePathFilter TCPTimeWaitOverflow TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPRcvCoalesce TCPOFOQueue TCPOFODrop TCPOFOMerge TCPChallengeACK TCPSYNChallenge TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenPassive TCPFastOpenPassiveFail TCPFastOpenListenOverflow TCPFastOpenCookieReqd TCPFastOpenBlackhole TCPSpuriousRtxHostQueues BusyPollRxPackets TCPAutoCorking TCPFromZeroWindowAdv TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPSynRetrans TCPOrigDataSent TCPHystartTrainDetect TCPHystartTrainCwnd TCPHystartDelayDetect TCPHystartDelayCwnd TCPACKSkippedSynRecv TCPACKSkippedPAWS TCPACKSkippedSeq TCPACKSkippedFinWait2 TCPACKSkippedTimeWait TCPACKSkippedChallenge TCPWinProbe TCPKeepAlive TCPMTUPFail TCPMTUPSuccess TCPDelivered TCPDeliveredCE TCPAckCompressed TCPZeroWindowDrop TCPRcvQDrop TCPWqueueTooBig TCPFastOpenPassiveAltKey TcpTimeoutRehash TcpDuplicateDataRehash TCPDSACKRecvSegs TCPDSACKIgnoredDubious TCPMigrateReqSuccess TCPMigrateReqFailure TCPPLBRehash TCPAORequired TCPAOBad TCPAOKeyNotFound TCPAOGood TCPAODroppedIcmps
      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 10 0 0 0 0 4 1244 1470 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 4 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1698 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1698 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      IpExt: InNoRoutes InTruncatedPkts InMcastPkts OutMcastPkts InBcastPkts OutBcastPkts InOctets OutOctets InMcastOctets OutMcastOctets InBcastOctets OutBcastOctets InCsumErrors InNoECTPkts InECT1Pkts InECT0Pkts InCEPkts ReasmOverlaps
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 472057 181802 0 0 0 0 0 4561 0 0 0 0
      Ip: Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs ReasmFails FragOKs FragFails FragCreates OutTransmits
      /proc/1/net/snmp:Ip: 2 64 4412 0 0 0 0 0 4412 3083 0 0 0 0 0 0 0 0 0 3083
      Icmp: InMsgs InErrors InCsumErrors InDestUnreachs InTimeExcds InParmProbs InSrcQuenchs InRedirects InEchos InEchoReps InTimestamps InTimestampReps InAddrMasks InAddrMaskReps OutMsgs OutErrors OutRateLimitGlobal OutRateLimitHost OutDestUnreachs OutTimeExcds OutParmProbs OutSrcQuenchs OutRedirects OutEchos OutEchoReps OutTimestamps OutTimestampReps OutAddrMasks OutAddrMaskReps
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 1022 0 0 801 4412 3083 0 0 0 0
      Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti MemErrors
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      Six: Ip6InReceives Ip6InTooBigErrors Ip6InNoRoutes Ip6InAddrErrors Ip6OutRequests Ip6OutDiscards Ip6OutNoRoutes Ip6ReasmTimeout Ip6ReasmReqds Ip6ReasmFails Ip6FragFails Icmp6InPktTooBigs Icmp6OutPktTooBigs Udp6InDatagrams Udp6NoPorts Udp6InErrors Udp6RcvbufErrors Udp6SndbufErrors
      /proc/1/net/snmp6:Six: 32 0 0 0 7 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 867.6
  - text: |
      4026535158 1

      /proc/1/net/netstat:TcpExt: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 31 0 0 0 0 4 1448 1770 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 4 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 2113 0 0 0 0 0 0 0 0 0 0 0 0 0 0 2113 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/netstat:IpExt: 0 0 0 0 0 0 521865 238014 0 0 0 0 0 5465 0 0 0 0
      /proc/1/net/snmp:Ip: 2 64 5316 0 0 0 0 0 5316 3702 0 0 0 0 0 0 0 0 0 3702
      /proc/1/net/snmp:Icmp: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp:Tcp: 1 200 120000 -1 0 1122 0 0 801 5316 3713 0 0 0 0
      /proc/1/net/snmp:Udp: 0 0 0 0 0 0 0 0 0
      /proc/1/net/snmp6:Six: 32 0 0 0 7 0 0 0 0 0 0 0 0 0 0 0 0 0
    uptime: 870.57
  sockstat:
  - text: "4026535158 1\n\n/proc/1/net/sockstat:sockets: used 809\n/proc/1/net/sockstat:TCP: inuse 803 orphan 0 tw 0 alloc 3098 mem 915\n/proc/1/net/sockstat:UDP: inuse 0 mem 0\n/proc/1/net/sockstat6:TCP6: inuse 1\n/proc/1/net/sockstat6:UDP6: inuse 0\n/proc/1/net/protocols:sockets: listed 809\n/proc/meminfo:MemTotal:       24681188 kB\n/proc/meminfo:MemAvailable:   22910784 kB\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\nkernel 7.3.0\npage 3608 902\n"
    uptime: 867.6
  - text: |
      4026535158 1

      /proc/1/net/sockstat:sockets: used 809
      /proc/1/net/sockstat:TCP: inuse 803 orphan 0 tw 0 alloc 3158 mem 915
      /proc/1/net/sockstat:UDP: inuse 0 mem 0
      /proc/1/net/sockstat6:TCP6: inuse 1
      /proc/1/net/sockstat6:UDP6: inuse 0
      /proc/1/net/protocols:sockets: listed 809
    uptime: 870.57
  tcp_retransmits:
  - text: |+
      4026535158 1

    uptime: 867.6
  - text: |+
      4026535158 1

    uptime: 870.57
  udp_sockets:
  - text: |+
      4026535158 1

    uptime: 867.6
  - text: |+
      4026535158 1

    uptime: 870.57
  routes:
  - text: |
      4026535158 1

      /proc/1/net/route:eth0 00000000 020212C6 0003 0 00000000 0
      /proc/1/net/route:Iface
    uptime: 867.6
  host_addresses:
  - text: |
      4026535158 1

      /proc/1/net/fib_trie:198.18.2.12

      lo 00:00:00:00:00:00
      eth0 02:11:d6:08:43:d3
    uptime: 867.6
  identity:
  - text: |
      hostname=recorded-node-2
      kernel=7.3.0
      boot_id=00000000-0000-4000-8000-000000000000
      uid=0
      cpu0 19100 6060 15224 45710 482 0 196 338 0 0
      cpu1 26401 9450 14903 34283 1041 0 648 299 0 0
      btime 1798230591
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      VERSION_ID="12"
      ID=debian
      page_size=4096
      machine=x86_64
    uptime: 867.6
  keepalived_log:
  - text: |
      absent
    uptime: 867.6
  ports:
  - text: |
      4026535158 1

      range 1 32768 60999 28232 2 1 804
    uptime: 867.6
  programs:
  - text: "programs 8\nuser 0 root\nuser 900 netdiag\nrun 1 39 86744 86744 20000 900\t\tsshd\nrun 7 1 85981 86757 20000 0\t\tsh\nrun 1 34 86055 86055 4096 0\t\tapi\nrun 2 35 86058 86736 20000 0\t\tsshd\nrun 1 41 86749 86749 20000 0\t\tsudo\nrun 1 52 86757 86757 20000 0\t\thead\nrun 1 50 86756 86756 20000 0\t\ttimeout\nrun 1 40 86749 86749 20000 900\t\tsh\n"
    uptime: 867.6
  route_rules:
  - text: |
      one network
    uptime: 867.6
  rp_filter:
  - text: |
      in 4026535158
      lo/rp_filter:0
      all/rp_filter:0
      default/rp_filter:0
      eth0/rp_filter:0
    uptime: 867.6
  silent_peers:
  - text: |
      read 1
    uptime: 867.6
  veths:
  - text: |+
      4026535158 1


    uptime: 867.6
  vhost:
  - text: |
      absent
    uptime: 867.6
  listen_queues:
  - text: |
      in 4026535158
      0      128    0.0.0.0:22   0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      511    0.0.0.0:8080 0.0.0.0:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
      0      128       [::]:22      [::]:* skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d0)
    uptime: 867.68
  - text: ''
    uptime: 868.15
  - text: ''
    uptime: 870.57
  qdisc:
  - text: "in 4026535158\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 867.71
  - text: "in 4026535158\nqdisc noqueue 0: dev lo root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\nqdisc noqueue 0: dev eth0 root refcnt 2 \n Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0) \n backlog 0b 0p requeues 0\n"
    uptime: 870.61
  units:
  - text: "way process 46 (sh) S 45 40 40 0 -1 4194624 123 62 0 0 0 0 0 0 39 19 1 0 86755 4001792 584 18446744073709551615 94359791038464 94359791115193 140721714323568 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94359791144496 94359791149632 94360775479296 140721714331407 140721714331410 140721714331410 140721714331628 0 \nway process 45 (sh) S 42 40 40 0 -1 4194368 213 0 0 0 0 0 0 0 20 0 1 0 86754 3772416 417 18446744073709551615 94359791038464 94359791115193 140721714323568 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94359791144496 94359791149632 94360775479296 140721714331407 140721714331410 140721714331410 140721714331628 0 \nway process 42 (sh) S 41 40 40 0 -1 4194304 316 104 0 0 0 0 0 0 20 0 1 0 86751 3129344 565 18446744073709551615 94359791038464 94359791115193 140721714323568 0 0 0 0 0 65536 1 0 0 17 0 0 0 0 0 0 94359791144496 94359791149632 94360775479296 140721714331407 140721714331410 140721714331410 140721714331628 0 \nway process 41 (sudo) S 40 40 40 0 -1 4194560 251 0 0 0 0 0 0 0 20 0 1 0 86749 7028736 1031 18446744073709551615 94668510015488 94668510200465 140722140557232 0 0 0 0 0 134969863 1 0 0 17 0 0 0 0 0 0 94668510264080 94668510274296 94668933967872 140722140561149 140722140561160 140722140561160 140722140561386 0 \nway process 40 (sh) S 39 40 40 0 -1 4194560 194 0 0 0 0 0 0 0 20 0 1 0 86749 2654208 385 18446744073709551615 94102011076608 94102011153337 140737341799408 0 0 0 0 0 65538 1 0 0 17 0 0 0 0 0 0 94102011182640 94102011187776 94102782058496 140737341800207 140737341800224 140737341800224 140737341800432 0 \nway process 39 (sshd) S 37 37 37 0 -1 4194624 438 0 0 0 0 0 0 0 20 0 1 0 86744 17735680 1613 18446744073709551615 94656832589824 94656833434509 140720315090432 0 0 0 0 4096 65536 1 0 0 17 0 0 0 0 0 0 94656833787760 94656833803920 94657244991488 140720315092813 140720315092837 140720315092837 140720315092969 0 \nway process 37 (sshd) S 35 37 37 0 -1 4194560 639 288 0 0 0 1 0 0 20 0 1 0 86736 17072128 2548 18446744073709551615 94656832589824 94656833434509 140720315090432 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94656833787760 94656833803920 94657244991488 140720315092813 140720315092837 140720315092837 140720315092969 0 \nway process 35 (sshd) S 1 0 0 0 -1 4194560 560 542 0 0 1 0 0 0 20 0 1 0 86058 15826944 2184 18446744073709551615 94612398043136 94612398887821 140720474482656 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94612399241072 94612399257232 94613038166016 140720474484560 140720474484581 140720474484581 140720474484713 0 \nway process 1 (sh) S 0 0 0 0 -1 4194560 231 2725 0 0 0 0 4 0 20 0 1 0 85981 2654208 358 18446744073709551615 93872692834304 93872692911033 140733478620144 0 0 0 0 3 65536 1 0 0 17 0 0 0 0 0 0 93872692940336 93872692945472 93872929501184 140733478620996 140733478621036 140733478621036 140733478621168 0 \nway connection 198.18.2.1 51064 198.18.2.12 22\nway netns 4026535158\nmanager sysv\napi 34\n---\n1 0 85981\n34 1 86055\n35 1 86058\n37 35 86736\n39 37 86744\n40 39 86749\n41 40 86749\n42 41 86751\n45 42 86754\n46 45 86755\n48 46 86756\n50 48 86756\n51 48 86756\n52 51 86757\n53 50 86757\n71 53 86774\n72 71 86774\n73 71 86774\nway route 198.18.2.1 from 198.18.2.12 dev eth0 uid 0 \\    cache \n"
    uptime: 867.74
  netns:
  - text: "total 1 own 4026535158 \nunread \n4026535158 1 18\n\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 231 2725 0 0 0 0 4 0 20 0 1 0 85981 2654208 358 18446744073709551615 93872692834304 93872692911033 140733478620144 0 0 0 0 3 65536 1 0 0 17 0 0 0 0 0 0 93872692940336 93872692945472 93872929501184 140733478620996 140733478621036 140733478621036 140733478621168 0\n/proc/1/cgroup:9:name=systemd:/\n/proc/1/cgroup:8:pids:/\n/proc/1/cgroup:7:blkio:/\n/proc/1/cgroup:6:freezer:/\n/proc/1/cgroup:5:devices:/\n/proc/1/cgroup:4:memory:/\n/proc/1/cgroup:3:cpuset:/\n/proc/1/cgroup:2:cpuacct:/\n/proc/1/cgroup:1:cpu:/\n/proc/1/cgroup:0::/\n/proc/1/stat:1 (sh) S 0 0 0 0 -1 4194560 231 2725 0 0 0 0 4 0 20 0 1 0 85981 2654208 358 18446744073709551615 93872692834304 93872692911033 140733478620144 0 0 0 0 3 65536 1 0 0 17 0 0 0 0 0 0 93872692940336 93872692945472 93872929501184 140733478620996 140733478621036 140733478621036 140733478621168 0\n/proc/self/status:CapEff:\t000001fff4bcffff\n\n\n"
    uptime: 867.77
  socket_fds:
  - text: "unwalked 0\ndetached 0\ntuns 0\nlost 0\ntotal 810\nowner 528472 35\nowner 528462 34\nowner 528471 35\nholds 34 listen=1 established=800\nholds 35 listen=2\nholds 41 netlink=1\nholds 39 unix=2 established=1\nholds 37 established=1 unix=2\n\n/proc/34/stat:34 (api) S 1 34 34 0 -1 4194560 1237 0 0 0 3 6 0 0 20 0 1 0 86055 14331904 2485 18446744073709551615 4321280 7148169 140724185916176 0 0 0 0 16781319 16384 1 0 0 17 1 0 0 0 0 0 9723336 11027064 615231488 140724185923399 140724185923455 140724185923455 140724185923556 0\n/proc/34/limits:Max open files            4096                 20000                files     \n/proc/34/cgroup:9:name=systemd:/\n/proc/34/cgroup:8:pids:/\n/proc/34/cgroup:4:memory:/\n/proc/34/cgroup:3:cpuset:/\n/proc/34/cgroup:2:cpuacct:/\n/proc/34/cgroup:1:cpu:/\n/proc/34/cgroup:0::/\n/proc/35/stat:35 (sshd) S 1 0 0 0 -1 4194560 560 542 0 0 1 0 0 0 20 0 1 0 86058 15826944 2184 18446744073709551615 94612398043136 94612398887821 140720474482656 0 0 0 0 4098 81925 1 0 0 17 0 0 0 0 0 0 94612399241072 94612399257232 94613038166016 140720474484560 140720474484581 140720474484581 140720474484713 0\n/proc/35/limits:Max open files            20000                20000                files     \n/proc/35/cgroup:9:name=systemd:/\n/proc/35/cgroup:8:pids:/\n/proc/35/cgroup:4:memory:/\n/proc/35/cgroup:3:cpuset:/\n/proc/35/cgroup:2:cpuacct:/\n/proc/35/cgroup:1:cpu:/\n/proc/35/cgroup:0::/\n/proc/41/stat:41 (sudo) S 40 40 40 0 -1 4194560 251 0 0 0 0 0 0 0 20 0 1 0 86749 7028736 1031 18446744073709551615 94668510015488 94668510200465 140722140557232 0 0 0 0 0 134969863 1 0 0 17 0 0 0 0 0 0 94668510264080 94668510274296 94668933967872 140722140561149 140722140561160 140722140561160 140722140561386 0\n/proc/41/limits:Max open files            20000                20000                files     \n/proc/41/cgroup:9:name=systemd:/\n/proc/41/cgroup:8:pids:/\n/proc/41/cgroup:4:memory:/\n/proc/41/cgroup:3:cpuset:/\n/proc/41/cgroup:2:cpuacct:/\n/proc/41/cgroup:1:cpu:/\n/proc/41/cgroup:0::/\n/proc/39/stat:39 (sshd) S 37 37 37 0 -1 4194624 441 0 0 0 0 0 0 0 20 0 1 0 86744 17735680 1613 18446744073709551615 94656832589824 94656833434509 140720315090432 0 0 0 0 4096 65536 1 0 0 17 1 0 0 0 0 0 94656833787760 94656833803920 94657244991488 140720315092813 140720315092837 140720315092837 140720315092969 0\n/proc/39/limits:Max open files            20000                20000                files     \n/proc/39/cgroup:9:name=systemd:/\n/proc/39/cgroup:8:pids:/\n/proc/39/cgroup:4:memory:/\n/proc/39/cgroup:3:cpuset:/\n/proc/39/cgroup:2:cpuacct:/\n/proc/39/cgroup:1:cpu:/\n/proc/39/cgroup:0::/\n/proc/37/stat:37 (sshd) S 35 37 37 0 -1 4194560 639 288 0 0 0 1 0 0 20 0 1 0 86736 17072128 2548 18446744073709551615 94656832589824 94656833434509 140720315090432 0 0 0 0 16781312 16387 1 0 0 17 0 0 0 0 0 0 94656833787760 94656833803920 94657244991488 140720315092813 140720315092837 140720315092837 140720315092969 0\n/proc/37/limits:Max open files            20000                20000                files     \n/proc/37/cgroup:9:name=systemd:/\n/proc/37/cgroup:8:pids:/\n/proc/37/cgroup:4:memory:/\n/proc/37/cgroup:3:cpuset:/\n/proc/37/cgroup:2:cpuacct:/\n/proc/37/cgroup:1:cpu:/\n/proc/37/cgroup:0::/\n\ndr-x------ 2 0 0 806 Dec 25 20:44 /proc/34/fd\nlrwxrwxrwx 1 0 0   0 Dec 25 20:44 /proc/34/ns/net -> net:[4026535158]\ndr-x------ 2 0 0   5 Dec 25 20:44 /proc/35/fd\nlrwxrwxrwx 1 0 0   0 Dec 25 20:44 /proc/35/ns/net -> net:[4026535158]\ndr-x------ 2 0 0   6 Dec 25 20:44 /proc/37/fd\nlrwxrwxrwx 1 0 0   0 Dec 25 20:44 /proc/37/ns/net -> net:[4026535158]\ndr-x------ 2 0 0   9 Dec 25 20:44 /proc/39/fd\nlrwxrwxrwx 1 0 0   0 Dec 25 20:44 /proc/39/ns/net -> net:[4026535158]\ndr-x------ 2 0 0   7 Dec 25 20:44 /proc/41/fd\nlrwxrwxrwx 1 0 0   0 Dec 25 20:44 /proc/41/ns/net -> net:[4026535158]\n"
    uptime: 867.78
  acceptors:
  - text: |
      none
    uptime: 868.06
  addresses:
  - text: |
      4026535158 1

      /proc/1/net/if_inet6:

      via eth0 020212C6 02:11:d6:08:43:d3
      198.18.2.1       0x1         0x2         02:bf:e5:7d:1a:b0     *        eth0
      198.18.2.2       0x1         0x2         02:c4:44:8b:94:50     *        eth0

      2: eth0    inet 198.18.2.12/24 scope global eth0\       valid_lft forever preferred_lft forever
    uptime: 868.06
  clock:
  - text: |
      now 1798231459
      clocksource tsc
      daemon none
    uptime: 868.07
  endpoints:
  - text: |
      unasked no real server is suspicious
    uptime: 868.08
  expected_paths:
  - text: |
      unasked
    uptime: 868.08
  flow_attempts:
  - text: |
      unasked
    uptime: 868.08
  flow_capture:
  - text: |
      unasked
    uptime: 868.08
  flow_filter:
  - text: |
      unasked
    uptime: 868.09
  flow_route:
  - text: |
      unasked
    uptime: 868.09
  flow_seen:
  - text: |
      unasked
    uptime: 868.09
  kernel_log:
  - text: |
      dmesg [    0.000000] Linux version 7.3.0-fc-v793 (builder@localhost) (clang version 23.1.0, LLD 23.1.0) #1 SMP PREEMPT_DYNAMIC Tue Jan  1 00:00:00 UTC 1980
      60 440.313005 860.385341 port14: entered promiscuous mode
    uptime: 868.09
  resolver:
  - text: |
      conf
      ---
    uptime: 868.14
  certificates:
  - text: |
      now 1798231461
    uptime: 870.57
  forwarding:
  - text: |+
      4026535158 1

    uptime: 870.57
  next_hops:
  - text: |+
      4026535158 1

    uptime: 870.57
  nics:
  - text: ''
    uptime: 870.57
  packet_filter:
  - text: |
      lost 0 0
    uptime: 870.57
  sysctl_net:
  - text: "in 4026535158\n/proc/sys/net/core/somaxconn:4096\n/proc/sys/net/core/rmem_max:4194304\n/proc/sys/net/core/wmem_max:4194304\n/proc/sys/net/ipv4/ip_forward:0\n/proc/sys/net/ipv4/ip_local_port_range:32768\t60999\n/proc/sys/net/ipv4/tcp_abort_on_overflow:0\n/proc/sys/net/ipv4/tcp_fin_timeout:60\n/proc/sys/net/ipv4/tcp_keepalive_intvl:75\n/proc/sys/net/ipv4/tcp_keepalive_probes:9\n/proc/sys/net/ipv4/tcp_keepalive_time:7200\n/proc/sys/net/ipv4/tcp_max_syn_backlog:2048\n/proc/sys/net/ipv4/tcp_max_tw_buckets:131072\n/proc/sys/net/ipv4/tcp_mtu_probing:0\n/proc/sys/net/ipv4/tcp_rmem:4096\t131072\t33554432\n/proc/sys/net/ipv4/tcp_syncookies:1\n/proc/sys/net/ipv4/tcp_timestamps:1\n/proc/sys/net/ipv4/tcp_tw_reuse:2\n/proc/sys/net/ipv4/tcp_wmem:4096\t16384\t4194304\n/proc/sys/net/ipv4/conf/all/rp_filter:0\n/proc/sys/net/ipv4/conf/default/rp_filter:0\n/proc/sys/net/ipv6/conf/all/forwarding:0\n/proc/sys/net/netfilter/nf_conntrack_buckets:262144\n/proc/sys/net/netfilter/nf_conntrack_count:0\n/proc/sys/net/netfilter/nf_conntrack_max:262144\n/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal:0\n"
    uptime: 870.57
  tracked_flows:
  - text: |
      size 0
    uptime: 870.57
  left_open:
  - text: |
      none
    uptime: 870.61
