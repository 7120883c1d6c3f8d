readings:
- text: |
    4026531840 1 41

    /proc/1/net/ip_vs:TCP  0A090001:18EB rr
    /proc/1/net/ip_vs:  -> 0A000202:18EB      Masq    1      0          0

    owner 1 keepalived
    file 1 812 /etc/keepalived/keepalived.conf
    line 1 812 1 block {
    line 1 812 3 lvs_timeouts tcpfin 900
    line 1 812 4 }
    line 1 812 5 include conf.d/*.conf
    file 1 812 /etc/keepalived/conf.d/cache.conf
    line 1 812 1 virtual_server 10.9.0.1 6379 {
    line 1 812 5 protocol TCP
    line 1 812 6 real_server 10.0.2.2 6379 {
    line 1 812 7 TCP_CHECK {
    line 1 812 8 }
    line 1 812 9 }
    line 1 812 10 }
  uptime: 10.0
- text: |
    4026531840 1 41

    /proc/1/net/ip_vs:TCP  0A090001:18EB rr
    /proc/1/net/ip_vs:  -> 0A000202:18EB      Masq    1      0          0
  uptime: 13.0
facts:
  tables.4026531840.keepalived_pid: 812
  tables.4026531840.keepalived_config: /etc/keepalived/keepalived.conf
  tables.4026531840.keepalived_config_complete: true
  tables.4026531840.timeouts_configured_at: /etc/keepalived/keepalived.conf:3
  real_servers.0.configured_at: /etc/keepalived/conf.d/cache.conf:6
  real_servers.0.health_check_at: /etc/keepalived/conf.d/cache.conf:7
