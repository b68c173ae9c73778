# yaml-language-server: $schema=../scenario.schema.json
name: A stale leader reads
lesson: 27
setting: >
  A leads three nodes. Writes go through Raft, but to save time, reads are answered from the node's own copy. A is cut
  off. B and C elect a leader, and a client changes a password there. Then another client asks A.
predict: >
  A still believes that it leads. Which password does it return?
answer: >
  The old one, although the change was acknowledged before the read began.
about: >
  Nothing tells a leader that it was replaced. For a while there are two leaders, in different terms. That is harmless
  for writes, because A cannot commit without a majority. But a read that asks nobody is not protected, and the
  history is not linearizable. Check-quorum is off here, so A never steps down. With it, the time for such a read
  would be shorter, but it would not be zero.
cluster:
  nodes: [A, B, C]
  requestTimeout: 2s
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { reads: local, checkQuorum: false }
steps:
  - do: { transfer: { to: A } }
    show: raft
  - do: { put: { node: A, key: password, value: old } }
  - do: { isolate: A }
  - when: { leader: [B, C] }
    do: { put: { node: B, key: password, value: new, as: change } }
  - do: { get: { node: A, key: password, as: read } }
expect:
  - operations: { as: change, outcome: ok, count: 1 }
  - operations: { as: read, value: old, count: 1 }
  - check: { model: kv, is: invalid }
