with: {netns: host, service: "10.9.0.1:6379/tcp", real_server: "10.0.2.2:80"}
facts:
  ipvs_servers:
    servers:
      host -t 10.9.0.1:6379 10.0.2.2:80:
        {use: idle, count: 0, options: -m -w 1, objection: hashed}
refused: IPVS would reject those clients
