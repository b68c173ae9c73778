# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: All nodes lose their disks and form a cluster again, and then an old disk turns up
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2 }
steps:
  - at: 5m
    do: [{ put: { node: C, key: k, value: old, w: 3 } }, { snapshot: before }]
  - do: [{ kill: A }, { kill: B }, { kill: C }]
  - do: [{ wipe: A }, { wipe: B }, { wipe: C }]
  - do: [{ restart: A }, { restart: B }, { restart: C }]
  - when: { settled: true }
    do: { put: { node: C, key: k, value: new, w: 3, context: blind } }
  - do: [{ kill: C }, { restart: C }]
  - do: [{ kill: A }, { old-disk: { node: A, of: before } }, { restart: A }]
  - after: 1m
    do: { get: { node: C, key: k, r: 3, as: together } }
expect:
  - operations: { as: together, outcome: ok, value: new, count: 1 }
