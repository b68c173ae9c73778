name: A node that has missed a purge has the last copies of other writes
about: >
  The purge was not about any write of C, so they stay. The damage may take one of them.
cluster:
  nodes: [A, B, C]
  w: 1
  r: 3
  storage: { recovery: salvage }
  replication: { hints: false, antiEntropyInterval: 0s, hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do:
      [
        { put: { node: A, key: x, value: old, w: 3 } },
        { put: { node: A, key: y, value: old, w: 3 } },
        { put: { node: A, key: z, value: old, w: 3 } },
      ]
  - do: [{ rule: { do: drop, message: REPLICATE, name: lossy } }, { fill: { node: C, keys: 5, value: v } }]
  - { after: 3s, do: [{ end-rule: lossy }, { snapshot: early }] }
  - do: [{ delete: { node: A, key: x } }, { delete: { node: A, key: y } }, { delete: { node: A, key: z } }]
  - { after: 15s, do: { kill: C } }
  - do: [{ old-disk: { node: C, of: early } }, { disk: { node: C, rot: 1 } }]
  - do: { restart: C }
  - {
      after: 10s,
      do:
        [
          { get: { node: A, key: x, r: 3, client: reader } },
          { get: { node: A, key: y, r: 3, client: reader } },
          { get: { node: A, key: z, r: 3, client: reader } },
        ],
    }
  - do: { get-all: { node: A, keys: 5, client: last } }
expect:
  - operations: { client: reader, outcome: ok, values: [], count: 3 }
  - operations: { client: last, value: v, at-least: 4 }
