"""Sets up an ordinary web server. Everything that is not named here keeps Debian's defaults.

    HAProxy :80 -> nginx :8080 -> php-fpm, and gunicorn behind a socket unit -> Redis

nginx also serves TLS on :443, a job queries PostgreSQL every second, and ufw and fail2ban are active.
"""

from tests.machines.machine import Machine

FILES = {
    "/srv/app/index.html": "hello\n",
    "/srv/app/page.php": '<?php usleep(2000); echo "php\\n";\n',
    "/srv/app/app.py": """
        import socket

        def app(environ, start):
            with socket.create_connection(("127.0.0.1", 6379)) as redis:
                redis.sendall(b"INCR hits\\r\\n")
                hits = redis.recv(64)
            start("200 OK", [("Content-Length", str(len(hits)))])
            return [hits]
        """,
    "/etc/systemd/system/app.socket": """
        [Socket]
        ListenStream=/run/app.sock
        SocketUser=www-data
        """,
    "/etc/systemd/system/app.service": """
        [Service]
        Type=notify
        User=www-data
        WorkingDirectory=/srv/app
        ExecStart=/usr/bin/gunicorn --workers 2 app:app
        """,
    "/etc/systemd/system/report.service": """
        [Unit]
        After=postgresql.service
        [Service]
        User=postgres
        ExecStart=psql "host=127.0.0.1 user=report password=report dbname=postgres" -o /dev/null -f /srv/app/report.sql
        """,
    "/srv/app/report.sql": "select now() \\watch 1\n",
    "/etc/nginx/sites-enabled/default": r"""
        server {
            listen 8080;
            listen 443 ssl;
            ssl_certificate /etc/nginx/cert.pem;
            ssl_certificate_key /etc/nginx/key.pem;
            root /srv/app;
            location /app { proxy_pass http://unix:/run/app.sock; }
            location ~ \.php$ { include snippets/fastcgi-php.conf; fastcgi_pass unix:/run/php/php-fpm.sock; }
        }
        """,
    "/etc/fail2ban/jail.local": "[DEFAULT]\nbackend = systemd\n",
}

START = r"""
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -subj /CN=web \
    -keyout /etc/nginx/key.pem -out /etc/nginx/cert.pem
printf 'frontend web\n bind :80\n default_backend nginx\nbackend nginx\n server local 127.0.0.1:8080 check\n' \
    >>/etc/haproxy/haproxy.cfg
for port in 22 80 443; do ufw allow $port; done
ufw --force enable
systemctl daemon-reload
systemctl start postgresql redis-server "php$(ls /etc/php)-fpm" app.socket app nginx haproxy fail2ban
cd /; runuser -u postgres -- psql -qc "create role report login password 'report'"
systemctl start report
"""
PAGES = ("/", "/page.php", "/app")


def start_web_server(machine: Machine) -> None:
    for path, text in FILES.items():
        machine.write(path, text)
    machine.sh(START)
    for page in PAGES:
        machine.wait_until(f"curl -fs http://127.0.0.1{page}")
