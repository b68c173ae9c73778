# yaml-language-server: $schema=../../../assets/scenario.schema.json
name: Retries without idempotency keys
about: >
  Each attempt may take effect by itself. That excuses no lost write and no stale read.
cluster: { nodes: [A, B, C, D], capacity: { rate: 30 } }
load:
  rate: 30
  for: 4s
  keys: 20
  client: { timeout: 200ms, retries: 2, idempotent: false }
storm:
  for: 4s
  every: 700ms
  longest: 2s
  faults: [partition, isolate, pause]
calm: 10s
expect:
  - no-lost-writes: true
  - explained-reads: true
