# yaml-language-server: $schema=../scenario.schema.json
name: Recovery after failures
lesson: 25
setting: >
  Three nodes with Raft keep only their last four log entries. The leader A is killed, and the others take twelve
  writes. Then they lose their power too. Only A and B start again.
predict: >
  A has missed twelve writes, and most of them are in no log any more. What does a client read at A?
answer: >
  The newest value: B sends A a snapshot, and A answers only after that.
about: >
  Nobody has to step in. When the heartbeats stop, an election timer runs out, and B and C elect a leader. The power
  cut loses nothing, because each entry was flushed before it was acknowledged. Afterwards A and B are a majority, and
  only B can win, because its log is newer. B has dropped the entries that A needs, so it sends its whole state as a
  snapshot. A read at A waits until A has applied everything that the leader has committed.
cluster:
  nodes: [A, B, C]
  requestTimeout: 5s
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { keptEntries: 4 }
steps:
  - do: { transfer: { to: A } }
    show: raft
  - do: { put: { node: A, key: stock, value: old } }
  - do: { kill: A }
  - when: { leader: [B, C] }
    do: { fill: { node: B, keys: 11, prefix: item- } }
  - do: { put: { node: B, key: stock, value: new } }
  - do:
      - disk: { node: B, tear: true }
      - disk: { node: C, tear: true }
  - do: [{ kill: B }, { kill: C }]
  - do: [{ restart: A }, { restart: B }]
  - when: { leader: true }
    do: { get: { node: A, key: stock, as: read } }
expect:
  - operations: { f: put, outcome: ok, count: 13 }
  - event: { node: A, type: receive, name: SNAPSHOT, peer: B }
  - operations: { as: read, value: new, count: 1 }
