# yaml-language-server: $schema=../scenario.schema.json
name: The star
lesson: 32
setting: >
  A leads five nodes. Then all links fail except those of the hub. Every node reaches the hub, and nobody else. A
  client writes at the hub.
predict: >
  No three nodes all reach each other. Can the write be acknowledged?
answer: >
  Yes: the leadership moves to the hub.
about: >
  Raft does not need a majority whose nodes all reach each other. It needs one node that reaches a majority, and here
  that is the hub. But the hub has no reason to campaign while it gets heartbeats from A. With check-quorum, A notices
  that only one node answers, and steps down. Then the timer of the hub runs out, and it wins. The next lesson
  switches check-quorum off.
cluster:
  nodes: [A, B, C, D, hub]
  requestTimeout: 5s
  replication:
    consistency: strong
    antiEntropyInterval: 0
steps:
  - do: { transfer: { to: A } }
    show: raft
  - do: { partition: { groups: [[A, hub], [B, hub], [C, hub], [D, hub]], partial: true } }
  - do: { put: { node: hub, key: k, value: new, as: write } }
expect:
  - leader: { is: hub }
  - operations: { as: write, outcome: ok, count: 1 }
