about: Podman's conmon binds a published port only to reserve it, so it has not stalled.
facts:
  left_open:
    stalled:
      - {netns: "1", netns_label: host, seconds: 5.1, sockets: 1,
         pid: 9, process: conmon, inode: 5, certain: true, kind: tcp-listener, address: "0.0.0.0:8200", waiting: 10}
expect: {status: ok}
