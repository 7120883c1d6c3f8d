#!/bin/sh
# Creates the state that expected.yaml describes. It runs only in a guest, because it loads modules and sets global sysctls.
set -eu
modprobe -a dummy veth sch_tbf ip_vs ip_vs_wrr udp_diag unix_diag nf_conntrack nf_conntrack_netlink
modprobe bonding max_bonds=0
sysctl -qw net.core.somaxconn=777 net.ipv4.ip_forward=1 net.ipv4.tcp_mem='3000 4000 6000' \
    net.ipv4.neigh.default.gc_thresh3=2000 net.netfilter.nf_conntrack_max=5000 net.ipv4.conf.all.rp_filter=1

ip link add bond0 type bond mode active-backup miimon 100
for member in member0 member1; do
    ip link add $member type veth peer name $member-peer
    ip link set $member master bond0
done
ip link set member0-peer up
ip link set bond0 up
ip address add 10.1.0.1/24 dev bond0
ip address add fd01::1/64 dev bond0 nodad
ip neighbour add 10.1.0.2 lladdr 02:00:00:00:00:02 dev bond0
ip route add 10.9.0.0/16 via 10.1.0.2 metric 50
ip route add blackhole 10.8.0.0/16 table 100
ip rule add priority 100 from 10.5.0.0/16 lookup 100

ip link add slow0 mtu 1400 type dummy
sysctl -qw net.ipv6.conf.slow0.disable_ipv6=1 net.ipv4.conf.slow0.rp_filter=2
ip link set slow0 up promisc on
ip address add 10.2.0.1/24 dev slow0
tc qdisc add dev slow0 root handle 5: tbf rate 8bit burst 1600 limit 1000000

iptables -A INPUT -p udp --dport 7000 -j DROP

# The firewall of an IPVS director is not examined, so IPVS gets its own namespace.
ip netns add director
ip -n director link set lo up
systemd-run --unit director -p NetworkNamespacePath=/run/netns/director sleep infinity
ip netns exec director ipvsadm --set 800 30 200
ip netns exec director ipvsadm -A -t 10.1.0.100:80 -s wrr
ip netns exec director ipvsadm -a -t 10.1.0.100:80 -r 10.1.0.2:8080 -m -w 3
ip netns exec director ipvsadm -a -t 10.1.0.100:80 -r 10.1.0.3:8080 -m -w 0

rm /etc/resolv.conf
printf '%s\n' 'nameserver 127.0.0.1' 'search shop.example' 'options ndots:2' >/etc/resolv.conf
systemd-run --unit dns dnsmasq -k --no-resolv --bind-interfaces --listen-address 127.0.0.1 --address=/#/10.1.0.2

cat >/etc/keepalived/keepalived.conf <<'END'
vrrp_instance VI_1 {
    interface bond0
    virtual_router_id 51
    priority 120
    virtual_ipaddress {
        10.1.0.100/24
    }
}
END
systemctl start keepalived
systemd-run --unit broken sh -c 'exit 3'
systemd-run --unit shop -p LimitNOFILE=900 python3 /srv/hold_sockets.py
