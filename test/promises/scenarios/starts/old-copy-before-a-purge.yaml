name: A node starts on a copy of its directory from before a purge
about: >
  A has the deleted key again, and nothing on its disk says so. For a while it hears no records from its peers. Neither
  a reader nor a peer may get the key meanwhile.
cluster:
  nodes: [A, B, C]
  replication: { antiEntropyInterval: 1s, hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do: [{ put: { node: A, key: z, value: v, w: 3 } }, { delete: { node: A, key: z, w: 3 } }]
  - after: 10s
    do: [{ put: { node: A, key: x, value: old, w: 3 } }, { put: { node: A, key: y, value: kept, w: 3 } }]
  - do: { snapshot: early }
  - do: { delete: { node: A, key: x, w: 3 } }
  - { after: 15s, do: [{ kill: B }, { kill: C }, { restart: B }, { restart: C }] }
  - { after: 3s, do: [{ kill: A }, { old-disk: { node: A, of: early } }] }
  - do:
      - rule: { do: drop, message: TOPOLOGY, name: records }
      - restart: A
  - do: [{ get: { node: A, key: x } }, { get: { node: B, key: x, r: 3 } }]
  - { after: 4s, do: { end-rule: records } }
  - { after: 10s, do: { get: { node: A, key: x, r: 3, client: reader } } }
  - do: { get: { node: A, key: y, r: 3, client: checker } }
expect:
  - operations: { client: reader, outcome: ok, values: [], count: 1 }
  - operations: { client: checker, outcome: ok, values: [kept], count: 1 }
  - fresh-reads: true
  - settled: true
