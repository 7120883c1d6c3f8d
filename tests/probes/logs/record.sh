#!/bin/bash
# Writes the logs in this directory with the real programs, in their default formats and in New York's time zone.
# Run it as root on Debian 12 with nginx, apache2, haproxy, caddy, postgresql, mariadb-server, redis-server, rsyslog, curl,
# prometheus, liblogback-java, libtomcat10-java and a JDK. Each program fails to reach 127.0.0.1:9, or is at its limit.
# `recorded_at` gets the Unix time.
# shellcheck shell=bash
set -eu
[ $$ = 1 ] || exec unshare --net --pid --mount --uts --fork --mount-proc bash "$0"
output=$(realpath "$(dirname "$0")")
exec 9<"$output"
ip link set lo up
hostname web-1
mount -t tmpfs -o mode=1777 tmpfs /run
cd /run
export TZ=America/New_York HOME=/run
postgres=$(echo /usr/lib/postgresql/*/bin)

# Runs a command until it succeeds.
retry() { for _ in $(seq 300); do "$@" &>/dev/null && return; sleep 0.2; done; }

runuser -u postgres -- "$postgres/initdb" -D /run/pg >/dev/null
runuser -u postgres -- "$postgres/postgres" -D /run/pg -k /run -N 5 &>postgresql.log &
mariadb-install-db --no-defaults --datadir=/run/my --user=mysql >/dev/null
mariadbd --no-defaults --datadir=/run/my --user=mysql --socket=/run/my.sock --max-connections=10 &>mariadb.log &

cat >rsyslog.conf <<'END'
module(load="imuxsock" SysSock.Name="/run/log")
local0.* /run/haproxy-syslog.log
local0.* /run/haproxy-traditional-syslog.log;RSYSLOG_TraditionalFileFormat
local0.* /run/haproxy-rfc5424.log;RSYSLOG_SyslogProtocol23Format
END
rsyslogd -f rsyslog.conf -i /run/rsyslog.pid
cat >haproxy.cfg <<'END'
defaults
  mode http
  option httplog
  log /run/log local0
  log stdout format raw local0
  timeout client 5s
  timeout connect 1s
  timeout server 200ms
listen web
  bind 127.0.0.1:8001
  server app-1 127.0.0.1:8009
END
python3 -c 'import socket, time; server = socket.create_server(("127.0.0.1", 8009)); time.sleep(600)' &
haproxy -db -f haproxy.cfg >haproxy-stdout.log &

cat >nginx.conf <<'END'
pid /run/nginx.pid; error_log /run/nginx-error.log; events {}
http { access_log /run/nginx-access.log; server { listen 8002; location / { proxy_pass http://127.0.0.1:9; } } }
END
nginx -e /run/nginx-error.log -c /run/nginx.conf
{
  for module in mpm_event authz_core proxy proxy_http; do
    echo "LoadModule ${module}_module /usr/lib/apache2/modules/mod_$module.so"
  done
  printf '%s\n' 'ServerName web-1' 'Listen 8003' 'User www-data' 'PidFile /run/apache.pid' 'ErrorLog /run/apache-error.log' \
    'ProxyPass / http://127.0.0.1:9/'
} >apache.conf
apache2 -f /run/apache.conf
caddy reverse-proxy --from :8004 --to 127.0.0.1:9 &>caddy.log &

cat >Client.java <<'END'
public class Client {
  public static void main(String[] arguments) {
    try (var socket = new java.net.Socket("127.0.0.1", 9)) {
    } catch (java.io.IOException error) {
      var failure = new RuntimeException(error);
      java.util.logging.Logger.getLogger("shop").log(java.util.logging.Level.SEVERE, "Order failed", failure);
      org.slf4j.LoggerFactory.getLogger("shop").error("Order failed", failure);
    }
  }
}
END
CLASSPATH=.$(printf ':/usr/share/java/%s.jar' slf4j-api logback-core logback-classic tomcat10-juli)
export CLASSPATH
javac Client.java
cat >tomcat.properties <<'END'
handlers = java.util.logging.ConsoleHandler
java.util.logging.ConsoleHandler.formatter = org.apache.juli.OneLineFormatter
END
echo 'scrape_configs: [{job_name: shop, http_sd_configs: [{url: "http://127.0.0.1:9/"}]}]' >prometheus.yml

retry "$postgres/pg_isready" -h /run
retry mariadb-admin --no-defaults -S /run/my.sock ping
prometheus --config.file prometheus.yml --storage.tsdb.path /run/tsdb --log.level warn &>prometheus.log &
java -Djava.util.logging.config.file=tomcat.properties Client >/dev/null 2>tomcat.log &
java Client >logback.log 2>java.log
redis-server --save '' --replicaof 127.0.0.1 9 >redis.log &
for port in 8001 8002 8003 8004; do retry curl --noproxy '*' "http://127.0.0.1:$port/"; done
for _ in $(seq 12); do
  "$postgres/psql" -h /run -U postgres -c 'select pg_sleep(9)' &>/dev/null &
  mariadb --no-defaults -S /run/my.sock -e 'select sleep(9)' &>/dev/null &
done
retry grep 'too many clients' postgresql.log
retry grep 'Too many connections' mariadb.log
for log in redis.log prometheus.log tomcat.log; do retry grep 'refused' $log; done
for log in *.log; do tail -n 20 "$log" >"/proc/self/fd/9/$log"; done
date +%s >/proc/self/fd/9/recorded_at
