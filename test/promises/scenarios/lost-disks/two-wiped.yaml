# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Two of three nodes lose their folders
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2 }
steps:
  - do: { put: { node: A, key: k, value: v, w: 3 } }
  - do: [{ kill: B }, { kill: C }]
  - do: [{ wipe: B }, { wipe: C }]
  - do: [{ restart: B }, { restart: C }]
  - after: 10m
    do: { get: { node: A, key: k, as: ten minutes later } }
expect:
  - operations: { as: ten minutes later, outcome: ok, value: v, count: 1 }
  - explained-reads: true
