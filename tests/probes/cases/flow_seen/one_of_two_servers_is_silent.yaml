text: |
  table 40 262144 30
  tracked ipv4     2 tcp      6 117 TIME_WAIT src=10.66.1.2 dst=10.66.9.9 sport=40112 dport=8080 src=10.66.3.2 dst=10.66.1.2 sport=8080 dport=40112 [ASSURED] mark=0 zone=0 use=2
  tracked tcp      6 57 SYN_SENT src=10.66.1.2 dst=10.66.9.9 sport=40114 dport=8080 [UNREPLIED] src=10.66.3.77 dst=10.66.1.2 sport=8080 dport=40114 mark=0 use=1
facts:
  tracked:
    - {source: 10.66.1.2, source_port: 40112, answered: true, state: TIME_WAIT, server: 10.66.3.2, server_port: 8080, client: 10.66.1.2, idle: 0, by_mark: false}
    - {source: 10.66.1.2, source_port: 40114, answered: false, state: SYN_SENT, server: 10.66.3.77, server_port: 8080, client: 10.66.1.2, idle: 0, by_mark: false}
