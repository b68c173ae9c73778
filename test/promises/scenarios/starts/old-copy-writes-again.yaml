name: A node writes again on a copy from before its last write
about: >
  Under its old actor name, the second write would hide the first, which A has forgotten. B and C have restarted, so
  only their keys show that write.
cluster:
  nodes: [A, B, C]
  replication: { antiEntropyInterval: 0, hints: false }
steps:
  - do: [{ put: { node: A, key: other, value: v, w: 3 } }, { snapshot: early }]
  - { after: 1s, do: { put: { node: A, key: x, value: first, w: 3, context: blind } } }
  - do: [{ kill: A }, { kill: B }, { kill: C }, { old-disk: { node: A, of: early } }]
  - do: [{ restart: B }, { restart: C }]
  - { after: 2s, do: [{ restart: A }, { put: { node: A, key: x, value: second, context: blind } }] }
  - { after: 5s, do: { get: { node: B, key: x, r: 3, client: reader } } }
expect:
  - operations: { client: reader, outcome: ok, values: [first, second], count: 1 }
