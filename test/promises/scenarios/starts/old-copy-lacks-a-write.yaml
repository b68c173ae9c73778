name: A node starts on a copy from before a write that it acknowledged
about: Only A and B had the write. Once B is down, A and C are a read quorum.
cluster:
  nodes: [A, B, C]
  replication: { antiEntropyInterval: 0, hints: false }
steps:
  - do: [{ put: { node: B, key: other, value: v, w: 3 } }, { snapshot: early }]
  - do: [{ kill: C }, { put: { node: B, key: x, value: v } }, { restart: C }]
  - { after: 2s, do: [{ kill: A }, { old-disk: { node: A, of: early } }, { restart: A }] }
  - { after: 5s, do: [{ kill: B }, { get: { node: C, key: x, client: reader } }] }
expect:
  - operations: { client: reader, outcome: ok, values: [v], count: 1 }
