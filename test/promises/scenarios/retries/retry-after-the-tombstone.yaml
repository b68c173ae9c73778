# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A retry after the tombstone's lifetime
about: >
  Tombstones live for four seconds here. The names of the requests behind them are promised for a day, so the retry must not
  take the place of what was written since.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  replication: { tombstoneLifetime: 4s, hintLifetime: 2s }
steps:
  - do: { put: { node: A, key: k, value: mine, token: mine, client: one, as: first } }
  - do: { delete: { node: B, key: k, client: two, as: deleted } }
  - do: { put: { node: A, key: unnamed, value: any, client: two } }
  - do: { delete: { node: B, key: unnamed, client: two } }
  - when: { event: { name: reaped } }
    within: 30s
    do: { note: forgotten }
  - after: 20s
    do: { put: { node: B, key: k, value: newer, client: two, as: newer } }
  - do: { put: { node: C, key: k, value: mine, token: mine, client: one, as: retry } }
  - do: { get: { node: B, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { as: first, outcome: ok, count: 1 }
  - operations: { as: deleted, outcome: ok, count: 1 }
  - operations: { as: newer, outcome: ok, count: 1 }
  - event: { name: repeated, count: 1 }
  - operations: { as: after, outcome: ok, value: newer, count: 1 }
