name: A node joins while its cluster adopts zones
about: The resync of A is slow. G must not take over keys from owners that may not have them yet.
cluster:
  nodes: [A, B, C, D]
  zones: { a: [A, D], b: [B, G], c: [C] }
  zoneAware: false
rarePaths: false
steps:
  - do: [{ fill: { node: A, keys: 20, value: v } }, { kill: A }, { kill: B }, { kill: C }, { kill: D }]
  - do: [{ settings: { zoneAware: true } }, { rule: { do: drop, message: HANDOVER, to: A, name: slow } }]
  - do: [{ restart: A }, { restart: B }, { restart: C }, { restart: D }]
  - { after: 1s, do: { add: G } }
  - { after: 4s, do: { end-rule: slow } }
  - { when: { settled: true }, do: { get-all: { node: G, keys: 20, client: reader } } }
label:
  repaired: { action: end-rule }
  entered: { node: G, name: move, detail: { isOnRing: true } }
expect:
  - order: [repaired, entered]
  - operations: { client: reader, value: v, count: 20 }
