# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Last write wins, a deleted key begins anew after a clock was wrong
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  replication: { conflicts: { "": last-write-wins }, tombstoneLifetime: 20s, hintLifetime: 5s }
steps:
  - do: { put: { node: B, key: k, value: "old", w: 3, client: one } }
  - do: { clock: { node: A, offset: 1h } }
  - do: { delete: { node: A, key: k, w: 3, client: one } }
  - do: { clock: { node: A, offset: 0s } }
  - do: { rule: { do: drop, message: REAP, to: A, name: not to A } }
  - when: { event: { name: reaped } }
    within: 120s
    do: { note: forgotten }
  - after: 100ms
    do: { restart: B }
  - when: { settled: true }
    within: 60s
    do: { put: { node: B, key: k, value: "new", client: one, as: again } }
  - after: 30s
    do: { get: { node: C, key: k, r: 3, client: one, as: late } }
expect:
  - operations: { as: again, outcome: ok, count: 1 }
  - operations: { as: late, outcome: ok, value: "new", count: 1 }
  - no-lost-writes: true
  - explained-reads: true
