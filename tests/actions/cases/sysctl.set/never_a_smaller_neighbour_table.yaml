with: {netns: host, key: net.ipv4.neigh.default.gc_thresh3, value: "100"}
refused: "neighbours beyond the new limit would be evicted"
