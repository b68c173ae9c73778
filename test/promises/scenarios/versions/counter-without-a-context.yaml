# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A put without a context on a counter that has a value
about: >
  A put without a context creates a counter. Another one is refused, also at C, which has missed the first. A retry of the
  first passes, and so does a put with a context.
cluster: { nodes: [A, B, C], replication: { conflicts: { "": counter } } }
rarePaths: false
steps:
  - do:
      - rule: { do: drop, message: REPLICATE, to: C, name: missed }
      - put: { node: A, key: views, value: "7", token: first, as: created }
      - end-rule: missed
      - put: { node: C, key: views, value: "8", as: refused }
      - put: { node: B, key: views, value: "7", token: first, as: retry }
      - put: { node: C, key: views, value: "8", context: created, as: based }
expect:
  - operations: { as: refused, error: context_required, count: 1 }
  - operations: { as: retry, outcome: ok, count: 1 }
  - operations: { as: based, outcome: ok, count: 1 }
