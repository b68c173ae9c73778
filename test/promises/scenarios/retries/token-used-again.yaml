# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Other writes with the idempotency key of an overwritten write
about: >
  The first value is gone, and its idempotency key is still known. Another put and a delete with that key are refused. The
  retry of the first write succeeds, and changes nothing.
cluster: { nodes: [A, B, C] }
rarePaths: false
steps:
  - do:
      - put: { node: A, key: k, value: first, token: mine, w: 3 }
      - put: { node: A, key: k, value: second, w: 3 }
      - put: { node: B, key: k, value: third, token: mine, as: other put }
      - delete: { node: C, key: k, token: mine, as: other delete }
      - put: { node: C, key: k, value: first, token: mine, as: retry }
      - get: { node: B, key: k, as: read }
expect:
  - operations: { as: other put, error: bad_value, count: 1 }
  - operations: { as: other delete, error: bad_value, count: 1 }
  - operations: { as: retry, outcome: ok, count: 1 }
  - operations: { as: read, values: [second], count: 1 }
