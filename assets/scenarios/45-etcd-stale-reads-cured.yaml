# yaml-language-server: $schema=../scenario.schema.json
name: Serializable reads in etcd, with the fix
lesson: 45
about: >
  The same partition, with etcd's default reads. Before a node responds, a majority must confirm who leads. The node
  that is cut off gets no such confirmation, so its read times out. After the heal it returns the new value.
cluster:
  kind: etcd
  nodes: [A, B, C]
  settings: { reads: linearizable }
steps:
  - do: { call: { node: A, client: at A, request: { kind: lead } } }
    repeat: { times: 10, every: 250ms, until: ok }
  - do: { put: { node: A, client: at A, key: k, value: old, as: before } }
    repeat: { times: 10, every: 250ms, until: ok }
  - do: { isolate: A }
  - when: { role: { is: leader, node: [B, C], count: 1 } }
    within: 30s
    do: { call: { node: B, client: at B, request: { kind: lead } } }
    repeat: { times: 10, every: 250ms, until: ok }
  - do: { put: { node: B, client: at B, key: k, value: new, as: during } }
    repeat: { times: 10, every: 250ms, until: ok }
  - do: { get: { node: A, client: at A, key: k, as: cut off } }
  - do: { heal: cuts }
  - when: { role: { is: follower, node: A } }
    within: 30s
    do: { get: { node: A, client: at A, key: k, as: after } }
    repeat: { times: 10, every: 250ms, until: ok }
expect:
  - operations: { as: before, outcome: ok, count: 1 }
  - operations: { as: during, outcome: ok, count: 1 }
  - operations: { as: cut off, outcome: ok, count: 0 }
  - operations: { as: after, value: new, count: 1 }
  - check: { model: register, is: valid }
