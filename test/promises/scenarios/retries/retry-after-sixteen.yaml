# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A retry after sixteen other writes
cluster:
  { nodes: [A, B, C], n: 3, r: 2, w: 2, requestTimeout: 500ms, replication: { conflicts: { "n": counter } } }
steps:
  - do:
      - rule: { do: drop, message: REPLICATE_ACK, to: A, name: lost answers }
      - put: { node: A, key: k, value: first, token: mine, client: me, as: try }
      - end-rule: lost answers
  - do: { put: { node: B, key: k, value: other 1, token: other-1, client: others } }
  - do: { put: { node: B, key: k, value: other 2, token: other-2, client: others } }
  - do: { put: { node: B, key: k, value: other 3, token: other-3, client: others } }
  - do: { put: { node: B, key: k, value: other 4, token: other-4, client: others } }
  - do: { put: { node: B, key: k, value: other 5, token: other-5, client: others } }
  - do: { put: { node: B, key: k, value: other 6, token: other-6, client: others } }
  - do: { put: { node: B, key: k, value: other 7, token: other-7, client: others } }
  - do: { put: { node: B, key: k, value: other 8, token: other-8, client: others } }
  - do: { put: { node: B, key: k, value: other 9, token: other-9, client: others } }
  - do: { put: { node: B, key: k, value: other 10, token: other-10, client: others } }
  - do: { put: { node: B, key: k, value: other 11, token: other-11, client: others } }
  - do: { put: { node: B, key: k, value: other 12, token: other-12, client: others } }
  - do: { put: { node: B, key: k, value: other 13, token: other-13, client: others } }
  - do: { put: { node: B, key: k, value: other 14, token: other-14, client: others } }
  - do: { put: { node: B, key: k, value: other 15, token: other-15, client: others } }
  - do: { put: { node: B, key: k, value: other 16, token: other-16, client: others } }
  - do: { put: { node: A, key: k, value: first, token: mine, client: me, as: retry } }
  - do: { get: { node: C, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { client: others, outcome: ok, count: 16 }
  - operations: { as: retry, outcome: ok, count: 1 }
  - event: { name: repeated, count: 1 }
  - operations: { as: after, outcome: ok, value: other 16, count: 1 }
