name: A cluster adopts zones, and its last node is late
about: >
  Each write is on one node. The ring changes with each zone that the nodes learn. Once F is back, one replica is enough for a
  read, also without zone c.
cluster:
  nodes: [A, B, C, D, E, F]
  zones: { a: [A, D], b: [B, E], c: [C, F] }
  zoneAware: false
  n: 2
  r: 1
  w: 1
  replication: { hints: false, readRepair: off, antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do: [{ rule: { do: drop, message: REPLICATE } }, { fill: { node: A, keys: 40, value: v } }]
  - do: [{ kill: A }, { kill: B }, { kill: C }, { kill: D }, { kill: E }, { kill: F }]
  - do:
      [
        { settings: { zoneAware: true } },
        { restart: A },
        { restart: B },
        { restart: C },
        { restart: D },
        { restart: E },
      ]
  - { after: 1s, do: [{ kill: A }, { restart: A }] }
  - { after: 15s, do: { restart: F } }
  - when: { settled: true }
    do: [{ get-all: { node: F, keys: 40, client: reader } }, { kill-zone: c }]
  - { after: 5s, do: { get-all: { node: A, keys: 40, client: survivor } } }
expect:
  - operations: { client: reader, value: v, count: 40 }
  - operations: { client: survivor, value: v, count: 40 }
