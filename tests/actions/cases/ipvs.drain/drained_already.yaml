with: {netns: host, service: "10.9.0.1:6379/tcp", real_server: "10.0.2.4:80"}
refused: 'nothing to do: 10.0.2.4:80 is already drained'
