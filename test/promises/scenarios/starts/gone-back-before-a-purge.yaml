name: Two nodes go back to before a purge
about: >
  B and C have deleted keys again. At first they get no records from A, which alone knows of the purge, and C crashes.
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
  - do: { put: { node: A, key: later, value: v } }
  - { after: 15s, do: [{ kill: B }, { kill: C }] }
  - do: [{ old-disk: { node: B, of: early } }, { disk: { node: B, rot: 1 } }]
  - do: [{ old-disk: { node: C, of: early } }, { disk: { node: C, rot: 1 } }]
  - do: [{ rule: { do: drop, message: TOPOLOGY, name: slow } }, { restart: B }, { restart: C }]
  - { after: 5s, do: [{ kill: A }, { kill: C }, { end-rule: slow }, { restart: C }] }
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
