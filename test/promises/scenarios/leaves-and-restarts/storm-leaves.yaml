# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A storm of slow leaves, and of several at once
about: There is one copy of each key, so nothing covers for a key that a leaving node takes along.
cluster:
  nodes: 4
  n: 1
  r: 1
  w: 1
  replication: { readRepair: off, hints: false, antiEntropyInterval: 0 }
network: { latency: { min: 1ms, max: 20ms } }
load: { clients: 3, rate: 20, for: 20s, keys: 12, mix: { put: 1, get: 2 } }
storm: { for: 20s, every: 1s, faults: [stop-several, slow-leave, reorder] }
calm: 10s
expect:
  - operations: { f: put, outcome: ok, at-least: 5 }
  - no-lost-writes: true
  - fresh-reads: true
  - settled: true
