name: A node is stopped while its cluster adopts zones
about: D has not got the keys that it owns on the new ring. As a leaving node, it would answer reads without them.
cluster:
  nodes: [A, B, C, D, E, F]
  zones: { a: [A, D], b: [B, E], c: [C, F] }
  zoneAware: false
  n: 2
  r: 1
  w: 2
  replication: { antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do: { fill: { node: A, keys: 40, value: v } }
  - do: [{ kill: A }, { kill: B }, { kill: C }, { kill: D }, { kill: E }, { kill: F }]
  - do: [{ settings: { zoneAware: true } }, { rule: { do: drop, message: HANDOVER, to: D } }]
  - do: { rule: { do: drop, message: HANDOVER_DONE, to: D } }
  - do: [{ restart: A }, { restart: B }, { restart: C }, { restart: D }, { restart: E }, { restart: F }]
  - { after: 2s, background: true, do: { stop: D } }
  - { after: 100ms, do: { get-all: { node: A, keys: 40, client: reader } } }
expect:
  - operations: { client: reader, values: [], count: 0 }
  - operations: { client: reader, value: v, at-least: 1 }
