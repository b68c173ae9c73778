name: All nodes go back, and only one remembers a purge
about: >
  No node could refill the others, so each keeps its keys.
cluster:
  nodes: [A, B, C]
  storage: { recovery: salvage }
  replication: { antiEntropyInterval: 1s, hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do: { fill: { node: A, keys: 10, value: v } }
  - do:
      [
        { put: { node: A, key: x, value: old, w: 3 } },
        { put: { node: A, key: y, value: old, w: 3 } },
        { put: { node: A, key: z, value: old, w: 3 } },
      ]
  - do: { snapshot: early }
  - do: [{ delete: { node: A, key: x } }, { delete: { node: A, key: y } }, { delete: { node: A, key: z } }]
  - { after: 15s, do: [{ kill: A }, { kill: B }, { kill: C }, { disk: { node: A, rot: 1 } }] }
  - do: [{ old-disk: { node: B, of: early } }, { disk: { node: B, rot: 1 } }]
  - do: [{ old-disk: { node: C, of: early } }, { disk: { node: C, rot: 1 } }]
  - do: [{ restart: A }, { restart: B }, { restart: C }]
  - { when: { settled: true }, within: 25s, do: { get-all: { node: A, keys: 10, client: reader } } }
expect:
  - operations: { client: reader, value: v, count: 10 }
  - event: { name: old-data, count: 0 }
