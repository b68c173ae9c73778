name: A zone is lost
about: Every key has one replica in each zone. A forwards only to D, which is in its own zone.
cluster:
  nodes: [A, B, C, D, E, F]
  zones: { a: [A, D], b: [B, E], c: [C, F] }
  replication: { antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do: [{ fill: { node: A, keys: 30, value: v } }, { kill-zone: c }]
  - do: { get-all: { node: A, keys: 30, client: reader } }
expect:
  - operations: { client: reader, value: v, count: 30 }
  - event: { node: A, type: send, name: FORWARD, peer: B, count: 0 }
  - event: { node: A, type: send, name: FORWARD, peer: D, at-least: 1 }
