# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A counter, a node that left and comes back, and a client that read in between
cluster:
  nodes: [A, B, D]
  n: 3
  r: 2
  w: 2
  replication: { conflicts: { "": counter }, tombstoneLifetime: 20s, hintLifetime: 5s }
steps:
  - do: { put: { node: D, key: k, value: "3", w: 3, client: one } }
  - do: { get: { node: A, key: k, client: one, as: three } }
  - do: { put: { node: A, key: k, value: "10", context: three, w: 3, client: one } }
  - when: { idle: true }
    do: { stop: D }
  - when: { event: { node: A, name: pruned, nth: 2 } }
    within: 120s
    do: { note: pruned }
  - after: 2s
    do: { get: { node: A, key: k, client: two, as: ten } }
  - do: { restart: D }
  - when: { settled: true }
    within: 120s
    do: { get: { node: D, key: k, client: three, as: ten-d } }
  - do: { put: { node: D, key: k, value: "11", context: ten-d, w: 3, client: three, as: eleven } }
  - do: { put: { node: A, key: k, value: "11", context: ten, w: 3, client: two, as: twelve } }
  - do: { get: { node: B, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { as: ten, outcome: ok, value: "10", count: 1 }
  - operations: { as: eleven, outcome: ok, count: 1 }
  - operations: { as: twelve, outcome: ok, count: 1 }
  - operations: { as: after, outcome: ok, value: "12", count: 1 }
