text: |
  now 1798200001
  metric at{ip_family="IPv4"} 1.7982e+09
  namespace 4026532001
  address 10.244.1.4
  listens 00000000:1F90
  mode ipvs
  service - 0A600104:0050/tcp 0AF40104:0050
  service - 0A600103:18EB/tcp
  peer 4026532001 0301600A:18EB waiting
  peer 4026532002 0401600A:0050 open
seen:
  netns:
    pinned: []
    namespaces:
      "4026532001": {id: "4026532001", host: false, pid: 9, start_time: 1, process: web, processes: 1, container: "", container_runtime: "",
                     pod: "", unit: "", label: "net:[4026532001]", mounted: true}
facts:
  endpoints:
    - {name: "", frontends: ["10.96.1.4:80/tcp"], clients: ["net:[4026532002]"], netns: "4026532001", pod: "net:[4026532001]", port: 80,
       bound: [], accepts: false, other_ports: [8080], useless: true}
  empty: [{name: "", frontends: ["10.96.1.3:6379/tcp"], clients: ["net:[4026532001]"]}]
