with: {netns: "4026532414", key: net.ipv4.tcp_mem, value: "1 2 3"}
refused: "does not exist in shop"
