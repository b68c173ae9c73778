name: A node with a truncated log writes again
about: >
  A has forgotten its own write. Its next one must stand beside it, although only C, which is down, still has it.
cluster:
  nodes: [A, B, C]
  r: 1
  w: 1
  storage: { recovery: truncate }
  replication: { hints: false, readRepair: off, antiEntropyInterval: 0s }
steps:
  - do:
      [
        { kill: B },
        { put: { node: A, key: k, value: first, w: 2 } },
        { local: { node: A, text: later work } },
      ]
  - do: [{ kill: A }, { kill: C }, { disk: { node: A, rot: 1 } }, { restart: B }, { restart: A }]
  - { after: 15s, do: { put: { node: A, key: k, value: second } } }
  - do: { restart: C }
  - { after: 10s, do: { get: { node: C, key: k, r: 3, as: read } } }
expect:
  - operations: { as: read, values: [first, second], count: 1 }
