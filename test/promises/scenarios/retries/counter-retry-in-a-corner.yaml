# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A counted request, tried again where nobody has heard of it
about: >
  No copies leave A and no questions reach it, so the first try is never acknowledged. B and C cannot know of it and count the
  request too, and something else after it. When they meet A, the request is in the totals of two nodes, and counts once.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  replication: { conflicts: { "": counter } }
steps:
  - do:
      - rule: { do: drop, message: REPLICATE, from: A, name: corner }
      - rule: { do: drop, message: REPLICATE, to: A, name: corner }
      - rule: { do: drop, message: READ, to: A, name: corner }
  - do: { put: { node: A, key: k, value: "100", context: blind, token: mine, client: one, as: try } }
  - do: { put: { node: C, key: k, value: "100", context: blind, token: mine, client: one, as: retry } }
  - do: { put: { node: C, key: k, value: "7", context: blind, client: two, as: another } }
  - do: { end-rule: corner }
  - after: 30s
    do: { get: { node: B, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { as: try, outcome: unknown, count: 1 }
  - operations: { as: retry, outcome: ok, count: 1 }
  - operations: { as: after, outcome: ok, value: "107", count: 1 }
  - explained-reads: true
