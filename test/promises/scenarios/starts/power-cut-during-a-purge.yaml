name: Nodes lose power between their votes and the purge
about: >
  The first owner purges, and the others never hear of it. They have missed its number, but their disks are current.
  Each has the only replica of a write that is older than the purged ones.
cluster:
  nodes: [A, B, C]
  replication:
    { antiEntropyInterval: 0, hints: false, readRepair: off, hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do:
      - rule: { do: drop, message: REPLICATE, name: replicas }
      - put: { node: A, key: a, value: v, w: 1 }
      - put: { node: B, key: b, value: v, w: 1 }
      - put: { node: C, key: c, value: v, w: 1 }
      - end-rule: replicas
  - do:
      - put: { node: A, key: x, value: old, w: 3 }
      - put: { node: B, key: x, value: old, w: 3 }
      - delete: { node: C, key: x, w: 3 }
      - rule: { do: drop, message: REAP, name: purges }
  - after: 8s
    do:
      - disk: { node: A, tear: true }
      - disk: { node: B, tear: true }
      - disk: { node: C, tear: true }
  - do: [{ kill: A }, { kill: B }, { kill: C }, { restart: A }, { restart: B }, { restart: C }]
  - after: 5s
    do:
      - get: { node: A, key: a, r: 3, client: reader }
      - get: { node: A, key: b, r: 3, client: reader }
      - get: { node: A, key: c, r: 3, client: reader }
expect:
  - operations: { client: reader, outcome: ok, values: [v], count: 3 }
