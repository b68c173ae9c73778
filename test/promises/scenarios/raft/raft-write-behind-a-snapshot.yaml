name: A write at a node that needs a snapshot
about: >
  C has fallen behind in the same term. If it passed the write on at once, it could not tell whether the snapshot
  contains it.
cluster:
  nodes: [A, B, C]
  replication: { consistency: strong, raft: { keptEntries: 1 } }
steps:
  - do: [{ kill: C }, { fill: { node: A, keys: 8 } }]
  - after: 100ms
    do: [{ restart: C }, { put: { node: C, key: k, value: v, as: write } }]
expect:
  - event: { node: C, type: receive, name: SNAPSHOT }
  - operations: { as: write, outcome: ok, count: 1 }
