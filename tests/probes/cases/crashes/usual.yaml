about: A unit that is waiting for its restart, a container, and a unit whose journal is empty.
text: |
  of shop.service
  signal 1799064660.003101 9
  failed 1799064660.003792 signal
  restarted 1799064662.007540
  status 1799064699.503101 3
  failed 1799064699.503792 exit-code
  of silent.service
  of 6341de7be30fddd95553bfa1474edeb00c0e92ce7e9bfd3716b61b5e3c5bdd75
  died 1799064675 0
  died 1799064687 137
  now 1799064700
facts:
  exits:
    shop.service:
      - {seconds_ago: 40.0, error: signal 9, restarted: true}
      - {seconds_ago: 0.5, error: status 3, restarted: false}
    silent.service: []
    6341de7be30fddd95553bfa1474edeb00c0e92ce7e9bfd3716b61b5e3c5bdd75:
      - {seconds_ago: 25.0, error: "", restarted: true}
      - {seconds_ago: 13.0, error: status 137, restarted: true}
