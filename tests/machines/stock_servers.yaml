# Debian's servers under their own units. Each is read under its unit's name and its other `names`.
#
# `watch` has the directories of its configuration, and `data` the other files there that it opens. `provoke` makes it
# log `message`; without it, the message comes from its start. A second instance follows the first, which keeps running.
nginx:
  - unit: nginx
    names: ["80"]
    watch: /etc/nginx
    data: mime.types
    prepare: printf 'add_header X "#"; include\n proxy_params;\nlog_not_found on;\nserver { listen 81; root /srv; }\n' >/etc/nginx/conf.d/shop.conf
    provoke: curl -s localhost:81/absent
    message: /srv/absent
apache:
  - unit: apache2
    names: [apache, "80"]
    watch: /etc/apache2
    data: envvars
    provoke: curl -s localhost/.htfirst
    message: html/.htfirst
  - unit: apache2@shop
    names: ["82"]
    watch: /etc/apache2-shop
    data: envvars
    prepare: cp -a /etc/apache2 /etc/apache2-shop; echo Listen 82 >/etc/apache2-shop/ports.conf; install -d -m 750 -g adm /var/log/apache2-shop
    provoke: curl -s localhost:82/.htsecond
    message: .htsecond
bird:
  - unit: bird
    watch: /etc/bird
    data: envvars
    prepare: echo 'router id 10.0.0.1;' >/etc/bird/id.conf; echo 'include "id.conf"; /* include "envvars"; */' >>/etc/bird/bird.conf
    provoke: birdc configure
    message: Reconfigured
caddy:
  - unit: caddy
    names: ["80"]
    watch: /etc/caddy
    prepare: printf ':81 {\n}\n' >/etc/caddy/shop.site; echo 'import *.site' >>/etc/caddy/Caddyfile
    provoke: curl -s localhost:2019/config/absent
    message: /config/absent
dnsmasq:
  - unit: dnsmasq
    watch: /etc/dnsmasq.conf /etc/dnsmasq.d
    prepare: echo port=5300 | tee /etc/dnsmasq.d/shop /etc/dnsmasq.d/shop.dpkg-old /etc/dnsmasq.d/shop~
    provoke: pkill -USR1 dnsmasq
    message: queries forwarded
docker:
  - unit: docker
    names: [dockerd]
    watch: /etc/docker
    prepare: >-
      test ! -w /proc/sys/kernel/panic;
      echo '{"bridge": "none", "iptables": false, "ip6tables": false, "storage-driver": "vfs"}' >/etc/docker/daemon.json
    provoke: systemctl reload docker
    message: Got signal to reload
firewalld:
  - unit: firewalld
    watch: /etc/firewalld
    prepare: firewall-offline-cmd --add-port=81/tcp; firewall-offline-cmd --new-ipset=shop --type=hash:ip
    provoke: firewall-cmd --add-service=absent || true
    message: INVALID_SERVICE
frr:
  - unit: frr
    names: [watchfrr, zebra]
    watch: /etc/frr
    data: vtysh.conf
    provoke: pkill -9 staticd
    message: staticd state -> down
gunicorn:
  - unit: shop  # Debian has no unit for it
    names: [gunicorn, "8001"]
    watch: /srv
    prepare: |
      echo 'bind = "127.0.0.1:8001"' >/srv/shop.py; chgrp staff /srv/shop.py; chmod 640 /srv/shop.py
      printf '%s\n' [Service] Type=notify User=www-data SupplementaryGroups=staff \
        'ExecStart=gunicorn -c /srv/shop.py wsgiref.simple_server:demo_app' >/etc/systemd/system/shop.service
    provoke: systemctl kill --kill-whom=main -s TTIN shop
    message: "signal: ttin"
haproxy:
  - unit: haproxy
    names: ["83"]
    watch: /etc/haproxy
    data: errors/
    prepare: |
      mkdir /etc/haproxy/conf.d; echo 'EXTRAOPTS="-f /etc/haproxy/conf.d"' >>/etc/default/haproxy
      printf 'listen shop\n bind :83\n server gone 127.0.0.1:9 check\n' | tee /etc/haproxy/conf.d/shop.{cfg,old}
    message: shop/gone is DOWN
keepalived:
  - unit: keepalived
    watch: /etc/keepalived
    data: config-opts
    prepare: |
      cd /etc/keepalived; printf '@web include own\n@other include others\n! include others\n' >keepalived.conf
      printf 'vrrp_instance shop {\n interface host0\n virtual_router_id 9\n virtual_ipaddress {\n 10.9.0.1\n }\n}\n' | tee own others
    message: Entering BACKUP STATE
named:
  - unit: named
    names: [bind9]
    watch: /etc/bind
    data: '[.]keys?$'
    provoke: rndc flushname shop.example
    message: shop.example
nftables:
  - unit: nftables
    watch: /etc/nftables.conf /srv
    prepare: echo 'table inet shop {}' >/srv/shop.nft; echo 'include "/srv/*.nft"' >>/etc/nftables.conf
    provoke: systemctl reload nftables
    message: Reloaded
php-fpm:
  - unit: php8.4-fpm
    names: [php-fpm, php-fpm8.4]
    watch: /etc/php/8.4/fpm
    data: '[.]ini$'
    provoke: systemctl kill --kill-whom=main -s USR1 php8.4-fpm
    message: log file re-opened
postgresql:
  - unit: postgresql@17-main
    names: [postgresql, postgres, "5432"]
    watch: /etc/postgresql/17/main
    data: environment|pg_ctl|start.conf
    prepare: echo 'max_connections = 17' >/etc/postgresql/17/main/conf.d/shop.conf
    provoke: runuser -u postgres psql first || true
    message: '"first" does not exist'
  - unit: postgresql@17-second
    names: ["5433"]
    watch: /etc/postgresql/17/second
    data: environment|pg_ctl|start.conf
    prepare: pg_createcluster 17 second -- -N
    provoke: runuser -u postgres -- psql -p 5433 second || true
    message: '"second" does not exist'
redis:
  - unit: redis-server
    names: [redis, "6379"]
    watch: /etc/redis
    provoke: redis-cli save
    message: DB saved on disk
  - unit: redis-server@cache
    names: ["6380"]
    watch: /etc/redis
    prepare: |
      cd /etc/redis; echo 'port 6380' >port.inc
      printf 'include /etc/redis/port.inc\nlogfile /var/log/redis/cache.log\ndir /var/lib/redis\n' >redis-cache.conf
    message: port=6380
squid:
  - unit: squid
    names: ["3128"]
    watch: /etc/squid
    data: errorpage.css
    provoke: squid -k reconfigure
    message: Reconfiguring Squid Cache
sshd:
  - unit: ssh
    names: [sshd, "22"]
    watch: /etc/ssh
    data: ssh_host_
    prepare: echo 'MaxStartups 17' >/etc/ssh/sshd_config.d/shop.conf
    provoke: curl -s localhost:22 || true
    message: invalid format
tinyproxy:
  - unit: tinyproxy
    names: ["8888"]
    watch: /etc/tinyproxy
    provoke: curl -s -x localhost:8888 http://127.0.0.1:9/absent
    message: /absent
ufw:
  - unit: ufw
    watch: /etc/ufw /etc/default/ufw
    prepare: ufw allow 22; ufw logging off; sed -i s/ENABLED=no/ENABLED=yes/ /etc/ufw/ufw.conf
    message: Stopped
unbound:
  - unit: unbound
    watch: /etc/unbound
    data: '[.](key|pem)$'
    provoke: systemctl reload unbound
    message: Restart of unbound
