name: An operator recovers without need
about: >
  Nodes are killed and paused, and votes move, while recover is sent to any node. A majority has its disks and is in
  reach, so no acknowledged write may be lost.
cluster:
  nodes: 4
  virtualNodes: 2
  requestTimeout: 600ms
  replication:
    { consistency: strong, antiEntropyInterval: 0, raft: { voters: 3, splits: [m], keptEntries: 4 } }
network: { latency: { min: 1ms, max: 15ms } }
load: { clients: 6, rate: 20, for: 4s, keys: 1, prefixes: [k, m], mix: { put: 3, get: 4, cas: 1 } }
storm:
  for: 4s
  every: 100ms
  longest: 300ms
  # Half of the faults are recoveries.
  faults: [recover, recover, recover, recover, recover, kill, pause, kill-leader, transfer, voters]
steps:
  - at: 5s
    when: { caught-up: true }
    within: 5s
    do:
      - get-all: { node: node-1, prefix: k, keys: 1, client: last }
      - get-all: { node: node-1, prefix: m, keys: 1, client: last }
end: 200ms
expect:
  - raft-invariants: hold
  - check: { model: kv }
  - operations: { f: recover, outcome: ok, count: 0 }
  - operations: { f: recover, error: refused, at-least: 1 }
  - operations: { client: last, outcome: ok, count: 2 }
