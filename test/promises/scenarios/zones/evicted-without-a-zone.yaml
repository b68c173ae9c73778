name: A member is evicted before it has a zone, and returns
about: >
  The others serve without F. Its eviction is slow, so F returns to its place, and its zone changes the ring once more.
cluster:
  nodes: [A, B, C, D, E, F]
  zones: { a: [A, D], b: [B, E], c: [C, F] }
  zoneAware: false
  replication: { antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do: { fill: { node: A, keys: 30, value: v } }
  - do: [{ kill: A }, { kill: B }, { kill: C }, { kill: D }, { kill: E }, { kill: F }]
  - do: [{ settings: { zoneAware: true } }, { rule: { do: drop, message: HANDOVER_DONE, to: A, name: slow } }]
  - do: [{ restart: A }, { restart: B }, { restart: C }, { restart: D }, { restart: E }]
  - { after: 5s, do: { remove: F } }
  - { when: { event: { node: B, name: move, detail: { kind: rebuild, phase: done } } }, do: { add: F } }
  - { after: 2s, do: { end-rule: slow } }
  - { when: { settled: true }, do: { get-all: { node: F, keys: 30, client: reader } } }
expect:
  - event: { node: B, name: move, detail: { kind: rebuild, phase: done }, count: 2 }
  - operations: { client: reader, value: v, count: 30 }
