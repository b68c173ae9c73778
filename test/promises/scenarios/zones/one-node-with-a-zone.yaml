name: Only one node is started with a zone
about: The others refuse it. It has not adopted the zone yet, so it may start without one again.
cluster:
  nodes: [A, B, C, D]
  zones: [a, b, c]
  zoneAware: false
steps:
  - do:
      [{ fill: { node: A, keys: 20, value: v } }, { settings: { node: A, zoneAware: true } }, { restart: A }]
  - { after: 10s, do: [{ settings: { node: A, zoneAware: false } }, { restart: A }] }
  - { when: { settled: true }, do: { get-all: { node: A, keys: 20, client: reader } } }
expect:
  - event: { node: B, about: A, status: dead, at-least: 1 }
  - operations: { client: reader, value: v, count: 20 }
