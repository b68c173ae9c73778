# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Retries after a clock was wrong once
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2, requestTimeout: 500ms }
steps:
  - do: { clock: { node: C, offset: 1h } }
  - do: { put: { node: C, key: k, value: from the future, client: c } }
  - do: { clock: { node: C, offset: 0s } }
  - do: { put: { node: C, key: k, value: v0, token: t0, client: c } }
  - do: { put: { node: C, key: k, value: v1, token: t1, client: c } }
  - do: { put: { node: C, key: k, value: v2, token: t2, client: c } }
  - do: { put: { node: C, key: k, value: v3, token: t3, client: c } }
  - do: { put: { node: C, key: k, value: v4, token: t4, client: c } }
  - do: { put: { node: C, key: k, value: v5, token: t5, client: c } }
  - do: { put: { node: C, key: k, value: v6, token: t6, client: c } }
  - do: { put: { node: C, key: k, value: v7, token: t7, client: c } }
  - do: { put: { node: C, key: k, value: v8, token: t8, client: c } }
  - do: { put: { node: C, key: k, value: v9, token: t9, client: c } }
  - do: { put: { node: C, key: k, value: v10, token: t10, client: c } }
  - do: { put: { node: C, key: k, value: v11, token: t11, client: c } }
  - do: { put: { node: C, key: k, value: v12, token: t12, client: c } }
  - do: { put: { node: C, key: k, value: v13, token: t13, client: c } }
  - do: { put: { node: C, key: k, value: v14, token: t14, client: c } }
  - do: { put: { node: C, key: k, value: v15, token: t15, client: c } }
  - do: { put: { node: A, key: k, value: mine, token: mine, client: one, as: first } }
  - do: { put: { node: C, key: k, value: newer, client: two, as: newer } }
  - do: { put: { node: A, key: k, value: mine, token: mine, client: one, as: retry } }
  - do: { get: { node: B, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { as: first, outcome: ok, count: 1 }
  - operations: { as: newer, outcome: ok, count: 1 }
  - event: { name: repeated, count: 1 }
  - operations: { as: after, outcome: ok, value: newer, count: 1 }
