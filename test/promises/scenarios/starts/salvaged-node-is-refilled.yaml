name: A salvaged node is refilled before it answers
about: >
  Nothing else repairs its copies here.
cluster:
  nodes: [A, B, C]
  r: 1
  w: 3
  storage: { recovery: salvage }
  replication: { hints: false, readRepair: off, antiEntropyInterval: 0s }
steps:
  - do: { fill: { node: A, keys: 10, value: v } }
  - do: [{ local: { node: C, text: later work } }, { kill: C }, { disk: { node: C, rot: 3 } }, { restart: C }]
  - { when: { settled: true }, within: 25s, do: { get-all: { node: C, keys: 10, client: reader } } }
expect:
  - operations: { client: reader, value: v, count: 10 }
