# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A leader with a slow disk loses its power
about: >
  A leader sends its entries while it flushes them, and counts its own copy at once. It must not answer before that copy
  is on the disk: neither when a quick follower has answered, nor when it is the only voter.
cluster:
  nodes: [A, B, C]
  replication: { consistency: strong, raft: { electionTimeout: 10m, preVote: false } }
steps:
  - do: [{ disk: { node: A, slow: 200ms } }, { isolate: C }]
  - { do: { put: { node: A, key: k, value: on one disk, as: shared } }, background: true }
  - { after: 100ms, do: [{ disk: { node: A, tear: true } }, { kill: A }, { heal: cuts }] }
  - do: [{ campaign: { node: B } }, { restart: A }]
  - after: 1s
    do: [{ get: { node: B, key: k, as: copy } }, { voters: { node: B, nodes: [B] } }]
  - { after: 2s, do: { disk: { node: B, slow: 200ms } } }
  - { do: { put: { node: B, key: k, value: on no disk, as: alone } }, background: true }
  - { after: 100ms, do: [{ disk: { node: B, tear: true } }, { kill: B }] }
expect:
  - operations: { f: put, outcome: ok, count: 0 }
  - operations: { as: copy, value: on one disk, count: 1 }
  - raft-invariants: hold
