# yaml-language-server: $schema=../scenario.schema.json
name: Replicas in a storm
about: >
  Five nodes, with N = 3, R = 2 and W = 2. Clients write, read and delete while processes die,
  the network is partitioned, clocks go wrong and nodes join and leave. Nobody reads anything in the calm: hints,
  rebalancing and anti-entropy alone must bring every replica of every key to the same state, and no write that was
  acknowledged may be missing.
cluster:
  nodes: 5
  n: 3
  r: 2
  w: 2
  replication: { antiEntropyInterval: 1s }
load:
  clients: 5
  rate: 40
  for: 15s
  keys: 20
  mix: { put: 3, get: 2, delete: 1 }
storm:
  for: 15s
  every: 700ms
  faults:
    [kill, pause, partition, isolate, one-way, flap, loss, duplicate, reorder, delay, clock, join, leave]
calm: 20s
expect:
  - operations: { f: put, outcome: ok, at-least: 20 }
  - explained-reads: true
  - no-lost-writes: true
  - converged: true
  - settled: true
