with: {netns: host, service: "10.9.0.1:6379/tcp", real_server: "10.0.2.9:80"}
refused: "10.0.2.9:80 is in use (2 open connections) although it is drained (weight 0)"
