# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Last write wins, a write that has read the one before
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2, replication: { conflicts: { "": last-write-wins } } }
steps:
  - do:
      - clock: { node: A, offset: 10s }
      - rule: { do: drop, message: REPLICATE, from: A, to: B, key: k }
      - put: { node: A, key: k, value: first, client: one, as: first }
  - do: { isolate: A }
  - do: { get: { node: B, key: k, client: two, as: seen } }
  - do: { put: { node: B, key: k, value: second, context: seen, client: two, as: second } }
  - do: { get: { node: B, key: k, client: two, as: after } }
  - do: { heal: all }
  - after: 40s
    do: { get: { node: C, key: k, r: 3, client: two, as: late } }
expect:
  - operations: { as: first, outcome: ok, count: 1 }
  - operations: { as: seen, outcome: ok, value: first, count: 1 }
  - operations: { as: second, outcome: ok, count: 1 }
  - operations: { as: after, outcome: ok, value: second, count: 1 }
  - operations: { as: late, outcome: ok, value: second, count: 1 }
  - no-lost-writes: true
  - check: { model: kv }
  - explained-reads: true
