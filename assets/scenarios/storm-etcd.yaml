# yaml-language-server: $schema=../scenario.schema.json
name: etcd in a storm
about: >
  Clients at all three nodes read, write and compare-and-set, while links are blocked and slowed, and nodes are killed
  and paused. With etcd's default reads, each key must be linearizable. With `reads: serializable`, it is not.
cluster:
  kind: etcd
  nodes: [A, B, C]
  settings: { reads: linearizable }
load: { for: 25s, rate: 30, keys: 3, mix: { put: 2, get: 3, cas: 1 } }
storm:
  for: 18s
  every: 3s
  faults: [partition, isolate-leader, one-way, delay, reset, kill, kill-leader, pause]
expect:
  - operations: { f: put, outcome: ok, at-least: 5 }
  - operations: { f: get, outcome: ok, at-least: 5 }
  - check: { model: register-cas, is: valid }
