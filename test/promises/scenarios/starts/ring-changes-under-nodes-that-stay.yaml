name: The ring changes under nodes that keep their places
about: >
  Each key had one copy, on any node. So nobody may serve before the last node is back, also after another crash.
cluster:
  nodes: [A, B, C, D, E]
  n: 1
  r: 1
  w: 1
  replication: { hints: false, readRepair: off, antiEntropyInterval: 0s }
steps:
  - do: { fill: { node: A, keys: 30, value: v } }
  - do: [{ kill: A }, { kill: B }, { kill: C }, { kill: D }, { kill: E }]
  - do: { settings: { n: 3, r: 2, w: 2, virtualNodes: 32 } }
  - do: [{ restart: A }, { restart: B }, { restart: C }, { restart: D }]
  - { after: 1s, do: [{ kill: A }, { restart: A }] }
  - { after: 15s, do: { restart: E } }
  - { after: 10s, do: { get-all: { node: A, keys: 30, client: reader } } }
expect:
  - operations: { client: reader, value: v, count: 30 }
  - settled: true
