name: Compare-and-set, transactions and their retries
about: >
  Each kind of strong request once, with the answers that the manual promises.
cluster:
  nodes: [A, B, C]
  requestTimeout: 5s
  replication: { consistency: strong, raft: { splits: [x] } }
steps:
  - do:
      - put: { node: A, key: a, value: first, if: { version: 0 } }
      - put: { node: B, key: a, value: second, if: { value: null }, as: taken }
      - get: { node: C, key: a, as: look }
      - put: { node: C, key: a, value: third, if: { read: look } }
      - delete: { node: C, key: a, if: { read: look }, as: taken }
      - get: { node: C, key: a, consistency: eventual, as: other store }
      - transaction: { node: A, success: [{ delete: a }, { delete: z }], as: apart }
      - transaction:
          node: B
          token: move
          compare: [{ key: a, value: third }]
          success: [{ get: a }, { delete: a }, { put: b, value: moved }]
      - append: { node: A, keys: [list-1, list-2], value: one }
  - when: { leader: true }
    do: { kill-leader: { for: 100ms } }
  - when: { caught-up: true }
    do:
      - transaction:
          node: C
          token: move
          compare: [{ key: a, value: third }]
          success: [{ get: a }, { delete: a }, { put: b, value: moved }]
          as: retry
      - transaction: { node: A, compare: [{ key: a, value: third }], failure: [{ get: b }], as: otherwise }
      - get: { node: A, key: a }
      - append: { node: B, keys: [list-1, list-2], value: two }
expect:
  - operations: { as: taken, error: compare_failed, count: 2 }
  - operations: { as: other store, value: third, count: 0 }
  - operations: { as: apart, error: several_groups, count: 1 }
  - operations: { as: retry, value: third, count: 1 }
  - operations: { as: otherwise, value: moved, count: 1 }
  - check: { model: kv, only: strong }
  - check: { model: list-append }
  - raft-invariants: hold
