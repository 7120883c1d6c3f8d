text: |
  holder 1017 412 6379 java
facts: {holders.0.connections: 1017, holders.0.process: java}
