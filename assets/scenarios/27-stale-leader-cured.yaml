# yaml-language-server: $schema=../scenario.schema.json
name: Reading from a leader, with the fix
lesson: 27
setting: >
  The same partition and the same two clients. One setting differs: before the leader serves a read, a majority must
  acknowledge one of its heartbeats.
predict: >
  A still believes that it leads. What does it return this time?
answer: >
  An error: no majority confirms A, so it returns no value.
about: >
  This is the read index (Ongaro 2014, §6.4). If a majority acknowledges a heartbeat that left after the read arrived,
  no newer leader can have committed anything before that. It costs a round trip, which many reads can share, and no
  write to a disk. A lease saves the round trip too, but it has to trust the rates of the clocks.
cluster:
  nodes: [A, B, C]
  requestTimeout: 2s
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { reads: index, checkQuorum: false }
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
  - operations: { as: read, error: quorum_not_met, count: 1 }
