hosts: {web-1: {transport: replay, recording: web-1.yaml}}
