# yaml-language-server: $schema=../scenario.schema.json
name: A star-shaped partition, without check-quorum
lesson: 32
setting: >
  The same star: every node reaches only the hub, and A leads. One setting differs: a leader without a majority does
  not step down.
predict: >
  The hub reaches all nodes, so it could lead. Does it take over?
answer: >
  No: A stays the leader and commits nothing, for as long as the partition lasts.
about: >
  A's heartbeats keep the election timer of the hub from running out. B, C and D ask for pre-votes, but cannot get a
  majority, so no term rises that could depose A. The write is in two of five logs, and the client is told that it may
  or may not have happened. Pre-vote protects a leader from disruption, even a leader that cannot commit. So it must be
  combined with check-quorum.
cluster:
  nodes: [A, B, C, D, hub]
  requestTimeout: 2s
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { checkQuorum: false }
steps:
  - do: { transfer: { to: A } }
    show: raft
  - do: { partition: { groups: [[A, hub], [B, hub], [C, hub], [D, hub]], partial: true } }
  - do: { put: { node: hub, key: k, value: new, as: write } }
label:
  the cut: { action: partition }
expect:
  - leader: { is: A }
  - new-terms: { after: the cut, count: 0 }
  - operations: { as: write, outcome: unknown, count: 1 }
