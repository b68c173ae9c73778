name: A node that has gone back meets an empty one
about: >
  Only A knows of the purge, and it is down. C must not refill B with its old keys.
cluster:
  nodes: [A, B, C]
  storage: { recovery: salvage }
  replication: { antiEntropyInterval: 1s, hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do:
      [
        { put: { node: A, key: x, value: old, w: 3 } },
        { put: { node: A, key: y, value: old, w: 3 } },
        { put: { node: A, key: z, value: old, w: 3 } },
      ]
  - do: { snapshot: early }
  - do: [{ delete: { node: A, key: x } }, { delete: { node: A, key: y } }, { delete: { node: A, key: z } }]
  - { after: 15s, do: [{ kill: A }, { kill: B }, { kill: C }, { wipe: B }] }
  - do: [{ old-disk: { node: C, of: early } }, { disk: { node: C, rot: 1 } }]
  - do: [{ restart: B }, { restart: C }]
  - { after: 15s, do: { restart: A } }
  - {
      after: 10s,
      do:
        [
          { get: { node: A, key: x, r: 3, client: reader } },
          { get: { node: A, key: y, r: 3, client: reader } },
          { get: { node: A, key: z, r: 3, client: reader } },
        ],
    }
expect:
  - operations: { client: reader, outcome: ok, values: [], count: 3 }
  - settled: true
