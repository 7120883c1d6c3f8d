"""Lists Linux's network counters and sysctls, to distinguish a typo from a name that a host lacks.

The names come from /proc/net/netstat, /proc/net/snmp and /proc/sys/net in Linux 3.10, 5.4 and 6.18, and from
Documentation/networking/ipvs-sysctl.rst. Newer kernels have more.
"""

import re
from collections.abc import Mapping

NEWEST_KERNEL = "6.18"

_COUNTER_NAMES_BY_GROUP: Mapping[str, str] = {
    "Tcp": """
        ActiveOpens AttemptFails CurrEstab EstabResets InCsumErrors InErrs InSegs MaxConn OutRsts OutSegs PassiveOpens
        RetransSegs RtoAlgorithm RtoMax RtoMin
    """,
    "TcpExt": """
        ArpFilter BeyondWindow BusyPollRxPackets DelayedACKLocked DelayedACKLost DelayedACKs EmbryonicRsts
        IPReversePathFilter ListenDrops ListenOverflows LockDroppedIcmps OfoPruned OutOfWindowIcmps PAWSActive
        PAWSEstab PAWSOldAck PAWSPassive PAWSTimewait PFMemallocDrop PruneCalled RcvPruned SyncookiesFailed
        SyncookiesRecv SyncookiesSent TCPACKSkippedChallenge TCPACKSkippedFinWait2 TCPACKSkippedPAWS TCPACKSkippedSeq
        TCPACKSkippedSynRecv TCPACKSkippedTimeWait TCPAOBad TCPAODroppedIcmps TCPAOGood TCPAOKeyNotFound TCPAORequired
        TCPAbortFailed TCPAbortOnClose TCPAbortOnData TCPAbortOnLinger TCPAbortOnMemory TCPAbortOnTimeout
        TCPAckCompressed TCPAutoCorking TCPBacklogCoalesce TCPBacklogDrop TCPChallengeACK TCPDSACKIgnoredDubious
        TCPDSACKIgnoredNoUndo TCPDSACKIgnoredOld TCPDSACKOfoRecv TCPDSACKOfoSent TCPDSACKOldSent TCPDSACKRecv
        TCPDSACKRecvSegs TCPDSACKUndo TCPDeferAcceptDrop TCPDelivered TCPDeliveredCE TCPDirectCopyFromBacklog
        TCPDirectCopyFromPrequeue TCPFACKReorder TCPFastOpenActive TCPFastOpenActiveFail TCPFastOpenBlackhole
        TCPFastOpenCookieReqd TCPFastOpenListenOverflow TCPFastOpenPassive TCPFastOpenPassiveAltKey
        TCPFastOpenPassiveFail TCPFastRetrans TCPForwardRetrans TCPFromZeroWindowAdv TCPFullUndo TCPHPAcks TCPHPHits
        TCPHPHitsToUser TCPHystartDelayCwnd TCPHystartDelayDetect TCPHystartTrainCwnd TCPHystartTrainDetect
        TCPKeepAlive TCPLoss TCPLossFailures TCPLossProbeRecovery TCPLossProbes TCPLossUndo TCPLostRetransmit
        TCPMD5Failure TCPMD5NotFound TCPMD5Unexpected TCPMTUPFail TCPMTUPSuccess TCPMemoryPressures
        TCPMemoryPressuresChrono TCPMigrateReqFailure TCPMigrateReqSuccess TCPMinTTLDrop TCPOFODrop TCPOFOMerge
        TCPOFOQueue TCPOrigDataSent TCPPLBRehash TCPPartialUndo TCPPrequeueDropped TCPPrequeued TCPPureAcks
        TCPRcvCoalesce TCPRcvCollapsed TCPRcvQDrop TCPRenoFailures TCPRenoRecovery TCPRenoRecoveryFail TCPRenoReorder
        TCPReqQFullDoCookies TCPReqQFullDrop TCPRetransFail TCPSACKDiscard TCPSACKReneging TCPSACKReorder
        TCPSYNChallenge TCPSackFailures TCPSackMerged TCPSackRecovery TCPSackRecoveryFail TCPSackShiftFallback
        TCPSackShifted TCPSchedulerFailed TCPSlowStartRetrans TCPSpuriousRTOs TCPSpuriousRtxHostQueues TCPSynRetrans
        TCPTSReorder TCPTimeWaitOverflow TCPTimeouts TCPToZeroWindowAdv TCPWantZeroWindowAdv TCPWinProbe
        TCPWqueueTooBig TCPZeroWindowDrop TSEcrRejected TW TWKilled TWRecycled TcpDuplicateDataRehash TcpTimeoutRehash
    """,
    "IpExt": """
        InBcastOctets InBcastPkts InCEPkts InCsumErrors InECT0Pkts InECT1Pkts InMcastOctets InMcastPkts InNoECTPkts
        InNoRoutes InOctets InTruncatedPkts OutBcastOctets OutBcastPkts OutMcastOctets OutMcastPkts OutOctets
        ReasmOverlaps
    """,
    "Ip": """
        DefaultTTL ForwDatagrams Forwarding FragCreates FragFails FragOKs InAddrErrors InDelivers InDiscards
        InHdrErrors InReceives InUnknownProtos OutDiscards OutNoRoutes OutRequests OutTransmits ReasmFails ReasmOKs
        ReasmReqds ReasmTimeout
    """,
    "Icmp": """
        InAddrMaskReps InAddrMasks InCsumErrors InDestUnreachs InEchoReps InEchos InErrors InMsgs InParmProbs
        InRedirects InSrcQuenchs InTimeExcds InTimestampReps InTimestamps OutAddrMaskReps OutAddrMasks OutDestUnreachs
        OutEchoReps OutEchos OutErrors OutMsgs OutParmProbs OutRateLimitGlobal OutRateLimitHost OutRedirects
        OutSrcQuenchs OutTimeExcds OutTimestampReps OutTimestamps
    """,
    "Udp": """
        IgnoredMulti InCsumErrors InDatagrams InErrors MemErrors NoPorts OutDatagrams RcvbufErrors SndbufErrors
    """,
    "Ip6": """
        FragFails InAddrErrors InNoRoutes InReceives InTooBigErrors OutDiscards OutForwDatagrams OutNoRoutes
        OutRequests ReasmFails ReasmReqds ReasmTimeout
    """,
    "Icmp6": "InDestUnreachs InPktTooBigs OutPktTooBigs",
    "Udp6": "InCsumErrors InDatagrams InErrors MemErrors NoPorts OutDatagrams RcvbufErrors SndbufErrors",
}

_SYSCTL_NAMES_BY_PREFIX: Mapping[str, str] = {
    "net": "nf_conntrack_max",
    "net.core": """
        bpf_jit_enable bpf_jit_harden bpf_jit_kallsyms bpf_jit_limit busy_poll busy_read default_qdisc dev_weight
        dev_weight_rx_bias dev_weight_tx_bias devconf_inherit_init_net fb_tunnels_only_for_init_net
        flow_limit_cpu_bitmap flow_limit_table_len gro_normal_batch high_order_alloc_disable max_skb_frags mem_pcpu_rsv
        message_burst message_cost netdev_budget netdev_budget_usecs netdev_max_backlog netdev_rss_key
        netdev_tstamp_prequeue netdev_unregister_timeout_secs optmem_max rmem_default rmem_max rps_default_mask
        rps_sock_flow_entries skb_defer_max somaxconn tstamp_allow_data txrehash warnings wmem_default wmem_max
        xfrm_acq_expires xfrm_aevent_etime xfrm_aevent_rseqth xfrm_larval_drop
    """,
    "net.ipv4": """
        cipso_cache_bucket_size cipso_cache_enable cipso_rbm_optfmt cipso_rbm_strictvalid fib_multipath_hash_fields
        fib_multipath_hash_policy fib_multipath_hash_seed fib_multipath_use_neigh fib_notify_on_flag_change
        fib_sync_mem fwmark_reflect icmp_echo_enable_probe icmp_echo_ignore_all icmp_echo_ignore_broadcasts
        icmp_errors_use_inbound_ifaddr icmp_ignore_bogus_error_responses icmp_msgs_burst icmp_msgs_per_sec
        icmp_ratelimit icmp_ratemask igmp_link_local_mcast_reports igmp_max_memberships igmp_max_msf igmp_qrv
        inet_peer_maxttl inet_peer_minttl inet_peer_threshold ip_autobind_reuse ip_default_ttl ip_dynaddr
        ip_early_demux ip_forward ip_forward_update_priority ip_forward_use_pmtu ip_local_port_range
        ip_local_reserved_ports ip_no_pmtu_disc ip_nonlocal_bind ip_unprivileged_port_start ipfrag_high_thresh
        ipfrag_low_thresh ipfrag_max_dist ipfrag_secret_interval ipfrag_time nexthop_compat_mode ping_group_range
        raw_l3mdev_accept tcp_abort_on_overflow tcp_adv_win_scale tcp_allowed_congestion_control tcp_app_win
        tcp_autocorking tcp_available_congestion_control tcp_available_ulp tcp_backlog_ack_defer tcp_base_mss
        tcp_challenge_ack_limit tcp_child_ehash_entries tcp_comp_sack_delay_ns tcp_comp_sack_nr tcp_comp_sack_slack_ns
        tcp_congestion_control tcp_dsack tcp_early_demux tcp_early_retrans tcp_ecn tcp_ecn_fallback tcp_ecn_option
        tcp_ecn_option_beacon tcp_ehash_entries tcp_fack tcp_fastopen tcp_fastopen_blackhole_timeout_sec
        tcp_fastopen_key tcp_fin_timeout tcp_frto tcp_fwmark_accept tcp_invalid_ratelimit tcp_keepalive_intvl
        tcp_keepalive_probes tcp_keepalive_time tcp_l3mdev_accept tcp_limit_output_bytes tcp_low_latency
        tcp_max_orphans tcp_max_reordering tcp_max_ssthresh tcp_max_syn_backlog tcp_max_tw_buckets tcp_mem
        tcp_migrate_req tcp_min_rtt_wlen tcp_min_snd_mss tcp_min_tso_segs tcp_moderate_rcvbuf tcp_mtu_probe_floor
        tcp_mtu_probing tcp_no_metrics_save tcp_no_ssthresh_metrics_save tcp_notsent_lowat tcp_orphan_retries
        tcp_pacing_ca_ratio tcp_pacing_ss_ratio tcp_pingpong_thresh tcp_plb_cong_thresh tcp_plb_enabled
        tcp_plb_idle_rehash_rounds tcp_plb_rehash_rounds tcp_plb_suspend_rto_sec tcp_probe_interval tcp_probe_threshold
        tcp_recovery tcp_reflect_tos tcp_reordering tcp_retrans_collapse tcp_retries1 tcp_retries2 tcp_rfc1337 tcp_rmem
        tcp_rto_max_ms tcp_rto_min_us tcp_rx_skb_cache tcp_sack tcp_shrink_window tcp_slow_start_after_idle tcp_stdurg
        tcp_syn_linear_timeouts tcp_syn_retries tcp_synack_retries tcp_syncookies tcp_thin_dupack
        tcp_thin_linear_timeouts tcp_timestamps tcp_tso_rtt_log tcp_tso_win_divisor tcp_tw_recycle tcp_tw_reuse
        tcp_tw_reuse_delay tcp_tx_skb_cache tcp_window_scaling tcp_wmem tcp_workaround_signed_windows
        udp_child_hash_entries udp_early_demux udp_hash_entries udp_l3mdev_accept udp_mem udp_rmem_min udp_wmem_min
        xfrm4_gc_thresh
    """,
    "net.ipv4.route": """
        error_burst error_cost flush gc_elasticity gc_interval gc_min_interval gc_min_interval_ms gc_thresh gc_timeout
        max_size min_adv_mss min_pmtu mtu_expires redirect_load redirect_number redirect_silence
    """,
    "net.ipv4.vs": """
        am_droprate amemthresh backup_only cache_bypass conn_reuse_mode conntrack drop_entry drop_packet
        expire_nodest_conn expire_quiescent_template ignore_tunneled nat_icmp_send pmtu_disc schedule_icmp secure_tcp
        sloppy_sctp sloppy_tcp snat_reroute sync_persist_mode sync_ports sync_qlen_max sync_refresh_period sync_retries
        sync_sock_size sync_threshold sync_version
    """,
    "net.ipv6": """
        anycast_src_echo_reply auto_flowlabels bindv6only calipso_cache_bucket_size calipso_cache_enable
        fib_multipath_hash_fields fib_multipath_hash_policy fib_notify_on_flag_change flowlabel_consistency
        flowlabel_reflect flowlabel_state_ranges fwmark_reflect idgen_delay idgen_retries ioam6_id ioam6_id_wide
        ip6frag_high_thresh ip6frag_low_thresh ip6frag_secret_interval ip6frag_time ip_nonlocal_bind
        max_dst_opts_length max_dst_opts_number max_hbh_length max_hbh_opts_number mld_max_msf mld_qrv seg6_flowlabel
        xfrm6_gc_thresh
    """,
    "net.ipv6.icmp": """
        echo_ignore_all echo_ignore_anycast echo_ignore_multicast error_anycast_as_unicast ratelimit ratemask
    """,
    "net.ipv6.route": """
        flush gc_elasticity gc_interval gc_min_interval gc_min_interval_ms gc_thresh gc_timeout max_size min_adv_mss
        mtu_expires skip_notify_on_dev_down
    """,
    "net.netfilter": """
        nf_conntrack_acct nf_conntrack_buckets nf_conntrack_checksum nf_conntrack_count nf_conntrack_dccp_loose
        nf_conntrack_dccp_timeout_closereq nf_conntrack_dccp_timeout_closing nf_conntrack_dccp_timeout_open
        nf_conntrack_dccp_timeout_partopen nf_conntrack_dccp_timeout_request nf_conntrack_dccp_timeout_respond
        nf_conntrack_dccp_timeout_timewait nf_conntrack_events nf_conntrack_events_retry_timeout
        nf_conntrack_expect_max nf_conntrack_frag6_high_thresh nf_conntrack_frag6_low_thresh nf_conntrack_frag6_timeout
        nf_conntrack_generic_timeout nf_conntrack_gre_timeout nf_conntrack_gre_timeout_stream nf_conntrack_helper
        nf_conntrack_icmp_timeout nf_conntrack_icmpv6_timeout nf_conntrack_log_invalid nf_conntrack_max
        nf_conntrack_sctp_timeout_closed nf_conntrack_sctp_timeout_cookie_echoed nf_conntrack_sctp_timeout_cookie_wait
        nf_conntrack_sctp_timeout_established nf_conntrack_sctp_timeout_heartbeat_acked
        nf_conntrack_sctp_timeout_heartbeat_sent nf_conntrack_sctp_timeout_shutdown_ack_sent
        nf_conntrack_sctp_timeout_shutdown_recd nf_conntrack_sctp_timeout_shutdown_sent nf_conntrack_tcp_be_liberal
        nf_conntrack_tcp_ignore_invalid_rst nf_conntrack_tcp_loose nf_conntrack_tcp_max_retrans
        nf_conntrack_tcp_timeout_close nf_conntrack_tcp_timeout_close_wait nf_conntrack_tcp_timeout_established
        nf_conntrack_tcp_timeout_fin_wait nf_conntrack_tcp_timeout_last_ack nf_conntrack_tcp_timeout_max_retrans
        nf_conntrack_tcp_timeout_syn_recv nf_conntrack_tcp_timeout_syn_sent nf_conntrack_tcp_timeout_time_wait
        nf_conntrack_tcp_timeout_unacknowledged nf_conntrack_timestamp nf_conntrack_udp_timeout
        nf_conntrack_udp_timeout_stream nf_hooks_lwtunnel nf_log_all_netns
    """,
    "net.bridge": """
        bridge-nf-call-arptables bridge-nf-call-ip6tables bridge-nf-call-iptables bridge-nf-filter-pppoe-tagged
        bridge-nf-filter-vlan-tagged bridge-nf-pass-vlan-input-dev
    """,
    "net.mptcp": """
        add_addr_timeout allow_join_initial_addr_port available_path_managers available_schedulers blackhole_timeout
        checksum_enabled close_timeout enabled path_manager pm_type scheduler stale_loss_cnt
        syn_retrans_before_tcp_fallback
    """,
    "net.unix": "max_dgram_qlen",
    "net.ipv4.conf.*": """
        accept_local accept_redirects accept_source_route arp_accept arp_announce arp_evict_nocarrier arp_filter
        arp_ignore arp_notify bc_forwarding bootp_relay disable_policy disable_xfrm drop_gratuitous_arp
        drop_unicast_in_l2_multicast force_igmp_version forwarding igmpv2_unsolicited_report_interval
        igmpv3_unsolicited_report_interval ignore_routes_with_linkdown log_martians mc_forwarding medium_id
        promote_secondaries proxy_arp proxy_arp_pvlan route_localnet rp_filter secure_redirects send_redirects
        shared_media src_valid_mark tag
    """,
    "net.ipv6.conf.*": """
        accept_dad accept_ra accept_ra_defrtr accept_ra_from_local accept_ra_min_hop_limit accept_ra_min_lft
        accept_ra_mtu accept_ra_pinfo accept_ra_rt_info_max_plen accept_ra_rt_info_min_plen accept_ra_rtr_pref
        accept_redirects accept_source_route accept_untracked_na addr_gen_mode autoconf dad_transmits disable_ipv6
        disable_policy drop_unicast_in_l2_multicast drop_unsolicited_na enhanced_dad force_forwarding force_mld_version
        force_tllao forwarding hop_limit ignore_routes_with_linkdown ioam6_enabled ioam6_id ioam6_id_wide
        keep_addr_on_down max_addresses max_desync_factor mc_forwarding mldv1_unsolicited_report_interval
        mldv2_unsolicited_report_interval mtu ndisc_evict_nocarrier ndisc_notify ndisc_tclass optimistic_dad proxy_ndp
        ra_defrtr_metric ra_honor_pio_life ra_honor_pio_pflag regen_max_retry regen_min_advance router_probe_interval
        router_solicitation_delay router_solicitation_interval router_solicitation_max_interval router_solicitations
        rpl_seg_enabled seg6_enabled seg6_require_hmac stable_secret suppress_frag_ndisc temp_prefered_lft
        temp_valid_lft use_oif_addrs_only use_optimistic use_tempaddr
    """,
    "net.ipv4.neigh.*": """
        anycast_delay app_solicit base_reachable_time base_reachable_time_ms delay_first_probe_time gc_interval
        gc_stale_time gc_thresh1 gc_thresh2 gc_thresh3 interval_probe_time_ms locktime mcast_resolicit mcast_solicit
        proxy_delay proxy_qlen retrans_time retrans_time_ms ucast_solicit unres_qlen unres_qlen_bytes
    """,
    "net.ipv6.neigh.*": """
        anycast_delay app_solicit base_reachable_time base_reachable_time_ms delay_first_probe_time gc_interval
        gc_stale_time gc_thresh1 gc_thresh2 gc_thresh3 interval_probe_time_ms locktime mcast_resolicit mcast_solicit
        proxy_delay proxy_qlen retrans_time retrans_time_ms ucast_solicit unres_qlen unres_qlen_bytes
    """,
}

_UNPREFIXED_GROUPS = ("Tcp", "TcpExt", "IpExt")
"""Groups whose counters have no prefix. The others need one, because their names overlap."""

COUNTERS = frozenset(
    ("" if group in _UNPREFIXED_GROUPS else group) + name
    for group, names in _COUNTER_NAMES_BY_GROUP.items()
    for name in names.split()
)
"""The counters as the `tcp_ext` probe names them. Only the main IPv6 counters are included."""

SETTINGS = frozenset(f"{group}.{name}" for group, names in _SYSCTL_NAMES_BY_PREFIX.items() for name in names.split())
"""The sysctls, with `*` in place of an interface name."""

_INTERFACE_KEY = re.compile(r"(net\.ipv[46]\.(?:conf|neigh))\.(.+)\.(\w+)")


def split_setting(key: str) -> tuple[str, str]:
    """Split a key into its pattern and interface, such as `net.ipv4.conf.*.rp_filter` and `eth0`."""
    match = _INTERFACE_KEY.fullmatch(key)
    if match is None:
        return key, ""
    prefix, interface, setting = match.groups()
    return f"{prefix}.*.{setting}", interface
