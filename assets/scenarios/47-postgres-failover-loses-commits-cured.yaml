# yaml-language-server: $schema=../scenario.schema.json
name: A failover of PostgreSQL, with the fix
lesson: 47
about: >
  The same partition, with synchronous_standby_names set: a commit is acknowledged only when the standby has stored it.
  So the promoted standby has every acknowledged commit. The price is that the primary acknowledges nothing while its
  standby is away.
cluster:
  kind: postgres
  nodes: [A, B]
  settings: { commit: synchronous }
steps:
  - do: { call: { node: A, client: at A, request: { kind: add, value: x }, as: before } }
  - when: { event: { node: A, type: receive, name: STATUS } }
    do: { isolate: A }
  - do: { call: { node: A, client: at A, request: { kind: add, value: y }, as: cut off } }
  - do: { call: { node: B, client: at B, request: { kind: promote } } }
  - when: { role: { is: primary, count: 2 } }
    do: { call: { node: B, client: at B, request: { kind: add, value: z }, as: during } }
  - do: { heal: cuts }
  - do: { call: { node: B, client: at B, request: { kind: read }, as: after } }
expect:
  - event: { node: B, name: role, detail: { role: primary } }
  - operations: { as: before, outcome: ok, count: 1 }
  - operations: { as: during, outcome: ok, count: 1 }
  - operations: { as: cut off, outcome: unknown, count: 1 }
  - operations: { as: after, outcome: ok, count: 1 }
  - check: { model: set-full, is: valid }
