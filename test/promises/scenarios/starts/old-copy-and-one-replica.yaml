name: A read with R = 1 reaches a node that has just started on an old copy
about: A could answer from its own disk, which has the deleted key.
cluster:
  nodes: [A, B, C]
  replication: { hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do: [{ put: { node: A, key: x, value: old, w: 3 } }, { snapshot: early }]
  - do: { delete: { node: A, key: x, w: 3 } }
  - { after: 15s, do: [{ kill: A }, { old-disk: { node: A, of: early } }] }
  - do: [{ restart: A }, { get: { node: A, key: x, r: 1, client: reader } }]
expect:
  - operations: { client: reader, outcome: ok, values: [], count: 1 }
