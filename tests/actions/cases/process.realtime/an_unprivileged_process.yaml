with: {pid: 32, start_time: 3200}
refused: does not run as root (uid 1000)
