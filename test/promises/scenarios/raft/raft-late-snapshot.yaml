name: A snapshot arrives after newer entries
about: >
  The answers of C are late, so it is sent a snapshot of entries that it has. The entry after those is committed
  with its copy, and then the leader dies.
cluster:
  nodes: [A, B, C]
  requestTimeout: 5s
  replication: { consistency: strong, raft: { timers: classroom, keptEntries: 1 } }
steps:
  - do:
      - rule: { do: hold, message: APPEND_ACK, from: B, name: B is late }
      - rule: { do: hold, message: APPEND_ACK, from: C, name: C is late }
      - rule: { do: hold, message: HEARTBEAT_ACK, from: C, name: heartbeat }
      - rule: { do: hold, message: SNAPSHOT, name: snapshot }
  - do: { fill: { node: A, keys: 4 } }
    background: true
  - after: 600ms
    do:
      - rule: { do: drop, message: HEARTBEAT, from: A, to: C }
      - rule: { do: drop, message: APPEND, from: A, to: B }
      - put: { node: A, key: k, value: acknowledged }
    background: true
  - { after: 100ms, do: { end-rule: B is late } }
  - { after: 100ms, do: [{ rule: { do: drop, message: APPEND, from: A } }, { end-rule: heartbeat }] }
  - { after: 100ms, do: { end-rule: C is late } }
  - { after: 100ms, do: { end-rule: snapshot } }
  - { after: 100ms, do: { kill: A } }
  - when: { leader: true }
    do: { get: { node: B, key: k } }
  - do: { get-all: { node: B, keys: 4 } }
expect:
  - event: { node: C, type: receive, name: SNAPSHOT, peer: A }
  - check: { model: kv }
  - raft-invariants: hold
