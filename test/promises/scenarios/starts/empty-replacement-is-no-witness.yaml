name: The other owner is replaced while a damaged node is down
about: >
  With R = W = 1, the resync of B ends without A. A has missed a purge, and has the last replicas of the keys that it
  shares with B. The damage may take one key.
cluster:
  nodes: [A, B, C]
  n: 2
  r: 1
  w: 1
  replication: { antiEntropyInterval: 1s, hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do: { fill: { node: A, keys: 20, value: v } }
  - do:
      - put: { node: A, key: a, value: old, w: 2 }
      - put: { node: B, key: b, value: old, w: 2 }
      - put: { node: A, key: c, value: old, w: 2 }
      - put: { node: B, key: d, value: old, w: 2 }
  - { after: 3s, do: { snapshot: early } }
  - do:
      - delete: { node: A, key: a, w: 2 }
      - delete: { node: B, key: b, w: 2 }
      - delete: { node: A, key: c, w: 2 }
      - delete: { node: B, key: d, w: 2 }
  - { after: 12s, do: [{ kill: A }, { old-disk: { node: A, of: early } }, { disk: { node: A, rot: 1 } }] }
  - do: [{ kill: B }, { wipe: B }, { restart: B }]
  - { after: 15s, do: { restart: A } }
  - { after: 10s, do: { get-all: { node: C, keys: 20, client: last } } }
expect:
  - operations: { client: last, value: v, at-least: 19 }
