about: nginx has been stopped for a while, the API has lost its port, the shop may be in a deploy, and PHP has failed.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    stopped_services:
      - {unit: nginx.service, program: nginx, ports: [80, 443], state: was stopped, confirmed: true}
      - {unit: rest.service, program: rest, ports: [9000], state: is running without a listener, confirmed: true,
         running: true}
      - {unit: shop.service, program: shop, ports: [8000], state: was stopped, confirmed: false}
      - {unit: php-fpm.service, program: php-fpm, ports: [], paths: [/run/php/php-fpm.sock], confirmed: true,
         state: has failed (signal 9)}
expect:
  status: critical
  findings:
    - {id: service-down, severity: critical, summary: "nginx.service was stopped, and nothing is listening on :80",
       offers: [{action: service.restart, with: {unit: nginx.service}}]}
    - {id: service-down, severity: critical, summary: "nothing is listening on /run/php/php-fpm.sock",
       offers: [{action: service.restart, with: {unit: php-fpm.service}}]}
    - {id: service-down, severity: critical, summary: rest.service has started again, offers: []}
    - {id: service-down, severity: info, summary: shop.service}
