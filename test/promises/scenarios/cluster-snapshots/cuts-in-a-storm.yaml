# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Cuts in a storm
about: >
  Two nodes begin cluster snapshots while nodes are killed and links fail. The cuts stay consistent.
cluster:
  nodes: 5
  replication:
    raft: { voters: 3 }
load:
  clients: 3
  rate: 20
  for: 6s
  keys: 5
  mix: { put: 3, get: 1 }
storm:
  for: 6s
  every: 400ms
  faults: [kill, pause, partition, one-way, loss, duplicate, reorder, delay]
calm: 4s
steps:
  - do: { cluster-snapshot: { node: node-1 } }
    repeat: { times: 8, every: 500ms }
  - do: { cluster-snapshot: { node: node-2 } }
    repeat: { times: 8, every: 500ms }
expect:
  - consistent-cuts: true
  - raft-invariants: hold
