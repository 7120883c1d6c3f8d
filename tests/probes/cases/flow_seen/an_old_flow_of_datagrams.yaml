text: |
  table 40 262144 30
  tracked ipv4     2 udp      17 28 src=10.66.1.2 dst=10.66.9.9 sport=5000 dport=5353 [UNREPLIED] src=10.66.3.77 dst=10.66.1.2 sport=5353 dport=5000 mark=0 zone=0 use=2
facts:
  tracked:
    - {source: 10.66.1.2, source_port: 5000, answered: false, state: "", server: 10.66.3.77, server_port: 5353, client: 10.66.1.2, idle: 2, by_mark: false}
