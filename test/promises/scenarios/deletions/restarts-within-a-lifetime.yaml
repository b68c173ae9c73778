name: Tombstones go although no node runs for their lifetime
cluster: { nodes: [A, B, C], preset: lan, replication: { tombstoneLifetime: 60s, hintLifetime: 10s } }
rarePaths: false
steps:
  - do: [{ put: { node: A, key: k, value: v } }, { delete: { node: A, key: k } }]
  - { after: 25s, repeat: { times: 5, every: 25s }, do: [{ restart: A }, { restart: B }, { restart: C }] }
end: 10s
expect:
  - event: { name: reaped, count: 3 }
