about: 'keepalived was killed: its configuration, with included files, and some of its addresses remain.'
readings:
- text: |
    -- process
    -- net
    -- host
    cpu  100 0 50 800 5 0 1 0 0 0
    some avg10=0.00 avg60=0.00 avg300=0.00 total=1000
    -- links
    -- addresses 4026531840
    1: lo    inet 127.0.0.1/8 scope host lo\       valid_lft forever preferred_lft forever
    2: eth0    inet 192.0.2.2/24 brd 192.0.2.255 scope global eth0\       valid_lft forever preferred_lft forever
    2: eth0    inet 192.0.2.10/32 scope global eth0\       valid_lft forever preferred_lft forever
    2: eth0    inet6 2001:db8::10/128 scope global \       valid_lft forever preferred_lft forever
    -- file 0 /etc/keepalived/keepalived.conf
    vrrp_version 3
    include conf.d/*.conf
    -- file 0 /etc/keepalived/conf.d/a.conf
    $NIC=eth0
    vrrp_instance A {
    state MASTER
    interface $NIC # the front
    virtual_router_id 7
    priority 200
    advert_int 0.5
    nopreempt
    authentication { auth_type PASS
    }
    virtual_ipaddress { 192.0.2.10/32 dev eth0 label eth0:1
    192.0.2.11 }
    }
    -- file 0 /etc/keepalived/conf.d/b.conf
    vrrp_instance B
    {
    interface eth0
    virtual_router_id 8
    unicast_peer {
    192.0.2.3
    }
    virtual_ipaddress {
    2001:db8:0::10/64
    }
    track_interface {
    eth1 weight -20
    }
    virtual_routes {
    2001:db8:1::/64
    }
    }
  uptime: 10.0
- text: |
    -- process
    -- net
    -- host
    cpu  100 0 50 800 5 0 1 300 0 0
    some avg10=0.00 avg60=0.00 avg300=0.00 total=1501000
    -- links
    -- addresses 4026531840
    1: lo    inet 127.0.0.1/8 scope host lo\       valid_lft forever preferred_lft forever
    2: eth0    inet 192.0.2.2/24 brd 192.0.2.255 scope global eth0\       valid_lft forever preferred_lft forever
    2: eth0    inet 192.0.2.10/32 scope global eth0\       valid_lft forever preferred_lft forever
    2: eth0    inet6 2001:db8::10/128 scope global \       valid_lft forever preferred_lft forever
  uptime: 13.0
facts:
  running: false
  steal: 1.0
  cpu_pressure: 0.5
  instances.0.name: A
  instances.0.pid: 0
  instances.0.interface: eth0
  instances.0.vrid: 7
  instances.0.advert_interval: 0.5
  instances.0.master_down: 1.609
  instances.0.preempt: false
  instances.0.held:
  - 192.0.2.10
  instances.0.addresses:
  - 192.0.2.10
  - 192.0.2.11
  instances.0.networks:
  - 192.0.2.0/24
  instances.1.name: B
  instances.1.peers:
  - 192.0.2.3
  instances.1.addresses:
  - 2001:db8::10
  instances.1.held:
  - 2001:db8::10
  instances.1.tracked:
  - eth1
  instances.1.runs: null
