# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A counted request, tried again at another node, counts twice
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  requestTimeout: 500ms
  replication: { conflicts: { "": counter } }
steps:
  - do: { put: { node: A, key: k, value: "0", w: 3, client: zero } }
  - do: { get: { node: A, key: k, client: one, as: at-0 } }
  - do:
      - rule: { do: drop, message: REPLICATE, from: A, name: nothing out }
      - put: { node: A, key: k, value: "1", context: at-0, token: mine, client: one, as: try }
  - do: { get: { node: A, key: k, client: two, as: at-1a } }
  - do: { put: { node: B, key: k, value: "1", context: at-0, token: mine, client: one, as: retry } }
  - do: { get: { node: B, key: k, client: three, as: at-1b } }
  - do:
      - end-rule: nothing out
      - put: { node: A, key: k, value: "2", context: at-1a, client: two, as: two }
      - put: { node: B, key: k, value: "2", context: at-1b, client: three, as: three }
  - after: 30s
    do: { get: { node: C, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { as: retry, outcome: ok, count: 1 }
  - operations: { as: two, outcome: ok, count: 1 }
  - operations: { as: three, outcome: ok, count: 1 }
  - operations: { as: after, outcome: ok, value: "3", count: 1 }
