# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A new node meets an empty node that already takes writes, while all others are down
about: With R + W ≤ N, a join ends after a timeout even if no owner has sent its keys.
cluster: { nodes: [A, B, C], n: 3, r: 1, w: 1 }
steps:
  - do: { put: { node: A, key: k, value: v, w: 3 } }
  - do: [{ kill: A }, { kill: B }, { kill: C }]
  - do: [{ wipe: C }, { restart: C }]
  - after: 35s
    do: { add: D }
  - after: 5s
    do: { get: { node: D, key: k, as: among themselves } }
  - do: [{ restart: A }, { restart: B }]
  - after: 1m
    do: { get: { node: D, key: k, r: 3, as: together } }
expect:
  - operations: { as: among themselves, outcome: ok, count: 0 }
  - operations: { as: together, outcome: ok, value: v, count: 1 }
  - explained-reads: true
