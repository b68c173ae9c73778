name: A majority of disks is lost
about: >
  The nodes come back empty. They must not vote, so strong requests are refused until an operator recovers.
cluster:
  nodes: [A, B, C]
  requestTimeout: 3s
  replication: { consistency: strong, raft: { electionTimeout: 1s } }
steps:
  - do:
      - transfer: { to: A }
      - put: { node: A, key: k, value: kept }
      - recover: { node: A, as: too early }
      - kill: B
  - after: 2500ms
    do: { voters: { node: A, nodes: [A, B], as: without a quorum } }
  - do: [{ kill: C }, { wipe: B }, { wipe: C }, { restart: B }, { restart: C }]
  - do: { get: { node: A, key: k, as: before } }
  - do: { recover: { node: A } }
  - when: { caught-up: true }
    do: { get: { node: C, key: k, as: after } }
expect:
  - operations: { as: too early, error: refused, count: 1 }
  - operations: { as: without a quorum, error: refused, count: 1 }
  - operations: { as: before, error: quorum_not_met, count: 1 }
  - operations: { as: after, value: kept, count: 1 }
  - raft-invariants: hold
