with: {netns: host, service: "10.9.0.2:6379/tcp", real_server: "10.0.2.2:80"}
refused: 10.0.2.2:80 is the last real server of 10.9.0.2:6379/tcp with a weight above 0
