text: |
  table 40 262144 30
  untracked the host shows no list of tracked flows (/proc/net/nf_conntrack)
  balanced 0A420102 9C40 0A42034D 1F90 SYN_RECV
  balanced [fd00:0000:0000:0000:0000:0000:0000:0005] 9C42 [fd00:0000:0000:0000:0000:0000:0000:0007] 1F90 ESTABLISHED
facts:
  tracked:
    - {source: 10.66.1.2, source_port: 40000, answered: false, state: SYN_RECV, server: 10.66.3.77, server_port: 8080, client: 10.66.1.2, idle: 0, by_mark: false}
    - {source: "fd00::5", source_port: 40002, answered: true, state: ESTABLISHED, server: "fd00::7", server_port: 8080, client: "fd00::5", idle: 0, by_mark: false}
