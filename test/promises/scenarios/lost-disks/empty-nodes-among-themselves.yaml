# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A node that lost its folder and a new node meet while all others are down
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2 }
steps:
  - do: { put: { node: A, key: k, value: v, w: 3 } }
  - do: [{ kill: A }, { kill: B }, { kill: C }]
  - do: [{ wipe: C }, { restart: C }, { add: D }]
  - after: 3s
    do: { get: { node: C, key: k, as: among themselves } }
  - after: 35s
    do: { get: { node: C, key: k, as: among themselves } }
  - do: [{ restart: A }, { restart: B }]
  - after: 10s
    do: { get: { node: C, key: k, as: together } }
expect:
  - operations: { as: among themselves, outcome: ok, count: 0 }
  - operations: { as: together, outcome: ok, value: v, count: 1 }
  - explained-reads: true
