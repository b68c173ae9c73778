name: A wall clock jumps back under a lease
about: >
  The leader is cut off and never steps down. It answers while its lease lasts, and not afterwards.
cluster:
  nodes: [A, B, C]
  replication: { consistency: strong, raft: { reads: lease, checkQuorum: false } }
steps:
  - do: { put: { node: A, key: k, value: old } }
  - after: 100ms
    do:
      - isolate: A
      - clock: { node: A, offset: -1h }
      - get: { node: A, key: k, as: leased }
  - when: { leader: [B, C] }
    do:
      - put: { node: B, key: k, value: new }
      - get: { node: A, key: k, as: late }
expect:
  - check: { model: kv }
  - operations: { as: leased, value: old, count: 1 }
  - operations: { as: late, error: quorum_not_met, count: 1 }
