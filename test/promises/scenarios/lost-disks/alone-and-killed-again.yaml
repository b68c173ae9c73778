# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A node that lost its folder writes alone, and is killed before the others are back
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2 }
steps:
  - at: 5m
    do: { put: { node: C, key: k, value: old, w: 3 } }
  - do: [{ kill: A }, { kill: B }, { kill: C }]
  - do: [{ wipe: C }, { restart: C }]
  - after: 31s
    do: { put: { node: C, key: k, value: new, w: 1, as: alone } }
  - do: [{ kill: C }, { restart: C }]
  - after: 1s
    do: [{ restart: A }, { restart: B }]
  - after: 1m
    do: { get: { node: A, key: k, r: 3, as: together } }
expect:
  - operations: { as: alone, outcome: ok, count: 1 }
  - operations: { as: together, outcome: ok, value: new, count: 1 }
  - explained-reads: true
