name: A recovery of one group leaves the other alone
about: >
  Group 0 loses two of its three voters for good. Group 1 keeps all its voters and its leader. A has the longest log of
  group 0, so the operator recovers there. A is only a learner of group 1, and is a little behind in it.
cluster:
  nodes: [A, B, C, D, E]
  replication: { consistency: strong, raft: { voters: 3, splits: [m] } }
steps:
  - do:
      - voters: { node: A, group: 0, nodes: [A, B, C] }
      - voters: { node: A, group: 1, nodes: [D, E] }
      - transfer: { to: D, group: 1 }
      - kill: B
      - kill: C
  - after: 2s
    do:
      - link: { from: D, to: A, latency: 100ms }
      - put: { node: D, key: x, value: acknowledged, as: write }
      - recover: { node: A, as: recovery }
  - after: 5s
    do: { get: { node: D, key: x, as: read } }
expect:
  - operations: { as: write, outcome: ok, count: 1 }
  - operations: { as: recovery, outcome: ok, count: 1 }
  - raft-invariants: hold
  - operations: { as: read, value: acknowledged, count: 1 }
