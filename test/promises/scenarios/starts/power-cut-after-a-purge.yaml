name: A node without flushes loses power after a purge
about: The delete and its purge are the last things that C writes. The value must not return from its disk.
cluster:
  nodes: [A, B, C]
  storage: { sync: off }
  replication: { antiEntropyInterval: 1s, hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  # A start flushes the disk.
  - do: [{ put: { node: A, key: x, value: old, w: 3 } }, { kill: C }, { restart: C }]
  - { after: 2s, do: { delete: { node: A, key: x, w: 3 } } }
  - {
      when: { event: { name: reaped, node: C } },
      within: 60s,
      after: 1s,
      do: [{ disk: { node: C, tear: true } }, { kill: C }, { kill: A }, { kill: B }, { restart: C }],
    }
  # No peer can tell C that its disk has gone back.
  - { after: 2s, do: { get: { node: C, key: x, r: 1, client: reader } } }
  - do: [{ restart: A }, { restart: B }]
  - { after: 2s, do: { get: { node: A, key: x, r: 3, client: reader } } }
expect:
  - event: { name: reaped, at-least: 1 }
  - operations: { client: reader, outcome: ok, values: [], count: 2 }
