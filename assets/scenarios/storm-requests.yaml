# yaml-language-server: $schema=../scenario.schema.json
name: All request options under random faults
about: >
  Each request chooses its own R or W, whether fallback nodes count, and whether it has a causal session. Some are
  retried with an idempotency key. Meanwhile processes and links fail, but no disk is lost. A read must see each
  acknowledged write whose quorum overlaps its own. No session may go back in time, a retried request must take effect
  only once, and no acknowledged write may be lost.
cluster:
  nodes: 4
  n: 3
  r: 2
  w: 2
  replication:
    antiEntropyInterval: 1s
    conflicts: { last-: last-write-wins, count-: counter, set-: set }
load:
  clients: 4
  rate: 40
  for: 12s
  keys: 2
  prefixes: [k, last-, count-, set-]
  mix: { put: 3, get: 3, delete: 1 }
  contexts: 0.3
  retries: 0.2
  r: any
  w: any
  sloppy: any
  consistency: any
storm:
  for: 12s
  every: 800ms
  longest: 4s
  kinds: 3
  faults: [kill, pause, partition, isolate, one-way, flap, loss, duplicate, reorder, delay, clock]
calm: 10s
expect:
  - operations: { f: put, outcome: ok, at-least: 20 }
  - explained-reads: true
  - causal-sessions: true
  - converged: true
  - settled: true
