with: {pid: 31, start_time: 3100}
refused: cpu.rt_runtime_us is 0
