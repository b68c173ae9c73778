# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A recovery at a stale node gives a lock twice, and the check sees it
about: >
  The recovery loses ann's write, so bob's "version 0" succeeds too. As plain puts, the two would be linearizable.
cluster: { nodes: [A, B, C], replication: { consistency: strong } }
steps:
  - do:
      [{ transfer: { to: A } }, { kill: C }, { put: { node: A, key: lock, value: ann, if: { version: 0 } } }]
  - do: [{ kill: A }, { kill: B }, { restart: C }, { recover: { node: C } }]
  - do: [{ put: { node: C, key: lock, value: bob, if: { version: 0 } } }, { get: { node: C, key: lock } }]
expect:
  - operations: { outcome: ok, f: put, count: 2 }
  - check: { model: kv, is: invalid }
