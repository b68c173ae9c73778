# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Last write wins, a write that has read what its node has missed
about: >
  A's clock is ahead, and B has missed the first write. The second one has read it, so it must be stamped above it, although one
  answer to a read is enough here: B would answer itself.
cluster: { nodes: [A, B, C], n: 3, r: 1, w: 1, replication: { conflicts: { "": last-write-wins } } }
steps:
  - do:
      - clock: { node: A, offset: 10s }
      - rule: { do: drop, message: REPLICATE, from: A, to: B, key: k }
      - put: { node: A, key: k, value: first, client: one, as: first }
  - do: { get: { node: A, key: k, client: two, as: seen } }
  - do: { put: { node: B, key: k, value: second, context: seen, client: two, as: second } }
  - after: 40s
    do: { get: { node: C, key: k, r: 3, client: two, as: late } }
expect:
  - operations: { as: seen, outcome: ok, value: first, count: 1 }
  - operations: { as: second, outcome: ok, count: 1 }
  - operations: { as: late, outcome: ok, value: second, count: 1 }
