# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A node that lost its folder writes before the others are back
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2 }
steps:
  - at: 5m
    do: { put: { node: C, key: k, value: old, w: 3 } }
  - do: [{ kill: A }, { kill: B }, { kill: C }]
  - do: { wipe: C }
  - do: { restart: C }
  - after: 30s
    do: { put: { node: C, key: k, value: new, w: 1, as: alone } }
  - do: [{ restart: A }, { restart: B }]
  - after: 1m
    do: { get: { node: A, key: k, r: 3, as: together } }
expect:
  - operations: { as: alone, outcome: ok, count: 1 }
  - no-lost-writes: true
  - fresh-reads: true
  - operations: { as: together, outcome: ok, value: new, count: 1 }
  - explained-reads: true
