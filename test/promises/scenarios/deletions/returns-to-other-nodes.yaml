name: A node returns when all its former peers have been replaced
about: With R = W = 1, its join waits for nobody. It must still hear of the purge from the new nodes before it counts.
cluster:
  nodes: [A, B, C]
  r: 1
  w: 1
  replication: { tombstoneLifetime: 3s, hintLifetime: 2s, antiEntropyInterval: 1s }
steps:
  - do: { put: { node: A, key: k, value: old, w: 3 } }
  - do: [{ stop: C }, { delete: { node: A, key: k } }]
  - { after: 10s, do: [{ add: D }, { add: E }] }
  - { after: 3s, do: [{ stop: A }, { stop: B }, { restart: C }] }
  - { after: 10s, do: { get: { node: D, key: k, r: 3, client: reader } } }
expect:
  - operations: { client: reader, outcome: ok, values: [], count: 1 }
