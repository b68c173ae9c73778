# yaml-language-server: $schema=../../../assets/scenario.schema.json
name: Retries with R = W = 1
about: >
  Each abandoned attempt may take effect by itself, because the quorums do not overlap. That excuses no lost write.
cluster: { nodes: [A, B, C], n: 3, r: 1, w: 1, capacity: { rate: 30 } }
load:
  rate: 30
  for: 4s
  keys: 20
  client: { timeout: 200ms, retries: 2 }
storm:
  for: 4s
  every: 700ms
  longest: 2s
  faults: [partition, isolate, pause]
calm: 10s
expect:
  - no-lost-writes: true
