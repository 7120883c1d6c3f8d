with: {netns: host, service: "10.9.0.1:6379/tcp", real_server: "10.0.2.2:80"}
facts:
  ipvs_servers:
    servers:
      host -t 10.9.0.1:6379 10.0.2.2:80:
        {use: open, count: 2, options: -m -w 1, objection: alone,
         others: {"10.0.2.3:80": closed, "10.0.2.5:80": silent, "10.0.2.6:80": full, "10.0.2.7:80": failing}}
refused: >-
  10.0.2.2:80 is in use (2 open connections), and no other real server of 10.9.0.1:6379/tcp is answering: 10.0.2.3:80 has
  its port closed, 10.0.2.5:80 was not seen answering, 10.0.2.6:80 is at its connection threshold, and 1 more
