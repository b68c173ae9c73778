# yaml-language-server: $schema=../../../assets/scenario.schema.json
name: Abandoned attempts that are served late
about: >
  Requests queue up at paused nodes. Their clients retry elsewhere, and the abandoned attempts are served after later
  writes. With quorums that overlap, and on strong keys, such an attempt must have no further effect.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  capacity: { rate: 20 }
  replication: { consistency: { strong-: strong } }
load:
  rate: 15
  for: 6s
  keys: 1
  contexts: 0.5
  prefixes: [k, strong-]
  client: { timeout: 700ms, retries: 2 }
storm:
  for: 6s
  every: 1500ms
  longest: 3s
  faults: [pause]
calm: 5s
expect:
  - explained-reads: true
  - check: { model: kv, only: strong }
