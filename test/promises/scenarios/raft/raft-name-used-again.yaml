name: One Idempotency-Key for different strong writes
about: Only the first write of the key is carried out. Its retry still gets its result, and another key is free to use the name.
cluster: { nodes: [A, B, C], replication: { consistency: strong } }
steps:
  - do:
      - put: { node: A, key: k, value: first, token: one }
      - delete: { node: C, key: k, token: one, as: other }
      - put: { node: B, key: k, value: second, token: one, as: other }
      - put: { node: B, key: k, value: first, if: { version: 0 }, token: one, as: other }
      - transaction: { node: A, token: one, success: [{ delete: k }], as: other }
      - put: { node: C, key: k, value: first, token: one, as: allowed }
      - put: { node: C, key: j, value: second, token: one, as: allowed }
      - get: { node: B, key: k, as: look }
expect:
  - operations: { as: other, error: bad_value, count: 4 }
  - operations: { as: allowed, outcome: ok, count: 2 }
  - operations: { as: look, value: first, count: 1 }
