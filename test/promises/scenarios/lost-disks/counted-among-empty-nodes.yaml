# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A node that lost its folder and a new node count while all others are down
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2, replication: { conflicts: { count: counter } } }
steps:
  - do: { put: { node: A, key: count, value: "100", w: 3, context: blind } }
  - do: [{ kill: A }, { kill: B }, { kill: C }]
  - do: [{ wipe: C }, { restart: C }, { add: D }]
  - after: 35s
    do: { put: { node: C, key: count, value: "1", context: blind, as: among themselves } }
  - do: [{ restart: A }, { restart: B }]
  - after: 1m
    do: { get: { node: C, key: count, r: 3, as: together } }
expect:
  - operations: { as: among themselves, outcome: ok, count: 1 }
  - operations: { as: together, outcome: ok, value: "101", count: 1 }
  - explained-reads: true
