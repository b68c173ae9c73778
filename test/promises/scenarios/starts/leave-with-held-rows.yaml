name: A node leaves while it withholds its keys
about: >
  C is down, so A keeps the keys that they share on hold. It has missed no purge, and hands them over. C is then evicted.
  The damage may take one key.
cluster: { nodes: [A, B, C, D], n: 2, r: 1, w: 1, virtualNodes: 1, replication: { antiEntropyInterval: 1s } }
steps:
  - do: { fill: { node: A, keys: 40, value: v } }
  - { after: 3s, do: [{ kill: A }, { kill: C }, { disk: { node: A, rot: 1 } }, { restart: A }] }
  - { after: 15s, do: { remove: A } }
  - do: { remove: C }
  - { after: 15s, do: { get-all: { node: B, keys: 40, client: last } } }
expect:
  - operations: { client: last, value: v, at-least: 39 }
