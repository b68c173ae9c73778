name: A write arrives late, but within the tombstone's lifetime
about: The tombstone is still there, and replaces it.
cluster: { nodes: [A, B, C], replication: { tombstoneLifetime: 60s, hints: false } }
rarePaths: false
steps:
  - do: { rule: { do: hold, message: REPLICATE, to: C, key: k, nth: 1, name: late } }
  - do: { put: { node: A, key: k, value: photo, client: writer } }
  - do: { delete: { node: A, key: k, client: writer, w: 3 } }
  - { after: 40s, do: { end-rule: late } }
  - { after: 1s, do: { get: { node: A, key: k, r: 3, as: read } } }
  - { after: 90s, do: { get: { node: A, key: k, r: 3, as: read } } }
expect:
  - operations: { as: read, values: [], count: 2 }
  - event: { name: reaped, count: 3 }
