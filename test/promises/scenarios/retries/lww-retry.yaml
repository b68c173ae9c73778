# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Last write wins, a named retry at a node that has missed it
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  requestTimeout: 500ms
  replication: { conflicts: { "": last-write-wins } }
steps:
  - do: { cut: { from: A, to: B } }
  - do: { put: { node: A, key: k, value: first, token: mine, client: one, as: first } }
  - do: { get: { node: A, key: k, client: two, as: seen } }
  - do: { put: { node: A, key: k, value: second, context: seen, client: two, as: second } }
  - do: { put: { node: B, key: k, value: first, token: mine, client: one, as: retry } }
  - do: { heal: all }
  - after: 30s
    do: { get: { node: C, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { as: first, outcome: ok, count: 1 }
  - operations: { as: second, outcome: ok, count: 1 }
  - operations: { as: after, outcome: ok, value: second, count: 1 }
