name: A write arrives later than the tombstone's lifetime
about: The promise does not cover this. The tombstone is purged, so the deleted value returns.
cluster: { nodes: [A, B, C], replication: { tombstoneLifetime: 10s, hints: false } }
rarePaths: false
steps:
  - do: { rule: { do: hold, message: REPLICATE, to: C, key: k, nth: 1, name: late } }
  - do: { put: { node: A, key: k, value: photo, client: writer } }
  - do: { delete: { node: A, key: k, client: writer, w: 3 } }
  - { after: 40s, do: { end-rule: late } }
  - { after: 1s, do: { get: { node: A, key: k, r: 3, as: read } } }
expect:
  - event: { name: reaped, count: 3 }
  - operations: { as: read, values: [photo], count: 1 }
