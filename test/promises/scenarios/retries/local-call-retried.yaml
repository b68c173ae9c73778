# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A call on node-local tables is retried after a crash
cluster:
  nodes: [A, B, C]
rarePaths: false
steps:
  - do:
      - reduce: { node: A, name: counter.add, args: { name: n, by: 30 }, token: mine, as: first }
      - kill: A
      - restart: A
      - reduce: { node: A, name: counter.add, args: { name: n, by: 30 }, token: mine, as: retry }
      - reduce: { node: A, name: counter.add, args: { name: n, by: 1 }, token: mine, as: other }
expect:
  - operations: { as: first, result: 30, count: 1 }
  - operations: { as: retry, result: 30, count: 1 }
  - operations: { as: other, error: bad_value, count: 1 }
