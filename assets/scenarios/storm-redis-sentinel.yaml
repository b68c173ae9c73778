# yaml-language-server: $schema=../scenario.schema.json
name: Redis with Sentinel in a storm
about: >
  Clients at all three nodes add numbers to one set, while the network is partitioned. Every acknowledged number
  should be in the set at the end. This storm is meant to fail: a hunt finds a run in which some are lost.
cluster:
  kind: redis-sentinel
  nodes: [A, B, C]
  settings: { wait: 0, down-after: 1000 }
load: { for: 18s, rate: 30, mix: { add: 1 } }
storm:
  for: 15s
  every: 3s
  faults: [isolate-leader, partition]
expect:
  - operations: { f: add, outcome: ok, at-least: 20 }
  - check: { model: set-full, is: valid }
