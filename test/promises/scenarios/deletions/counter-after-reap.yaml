# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A counter that was deleted begins anew
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  replication: { conflicts: { "": counter }, tombstoneLifetime: 20s, hintLifetime: 5s }
steps:
  - do: { put: { node: B, key: k, value: "7", w: 3, client: one } }
  - do: { delete: { node: A, key: k, w: 3, client: one } }
  - do: { rule: { do: drop, message: REAP, to: A, name: not to A } }
  - when: { event: { name: reaped } }
    within: 120s
    do: { note: forgotten }
  - after: 100ms
    do: { put: { node: B, key: k, value: "1", client: one, as: again } }
  - do: { get: { node: C, key: k, r: 3, client: one, as: after } }
  - after: 60s
    do: { get: { node: C, key: k, r: 3, client: one, as: late } }
expect:
  - operations: { as: again, outcome: ok, count: 1 }
  - operations: { as: after, outcome: ok, value: "1", count: 1 }
  - operations: { as: late, outcome: ok, value: "1", count: 1 }
