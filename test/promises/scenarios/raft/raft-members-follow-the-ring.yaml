name: All first voters are replaced
about: >
  Nodes join and the first ones are stopped, one by one and without a pause.
  A stopped leader hands over, so no write waits for a timer.
cluster:
  nodes: [A, B, C]
  replication: { consistency: strong, raft: { voters: 3, electionTimeout: 1s } }
steps:
  - do: [{ put: { node: A, key: k, value: first } }, { add: D }, { add: E }, { add: F }]
  - after: 2s
    do: [{ stop: A }, { put: { node: D, key: other, value: meanwhile } }]
  - do: [{ stop: B }, { stop: C }]
  - { after: 3s, do: { kill: D } }
  - when: { leader: [E, F] }
    do: { get: { node: F, key: k, as: read } }
label:
  the stop: { action: stop, node: A }
expect:
  - next-write: { after: the stop, within: 700ms }
  - operations: { as: read, value: first, count: 1 }
  - raft-invariants: hold
