# yaml-language-server: $schema=../scenario.schema.json
name: A delete with a tombstone
lesson: 14
setting: >
  The same delete, and again it does not reach B. One setting differs: a delete leaves a tombstone, which
  says that the key was deleted.
predict: >
  A holds a tombstone, and B holds the value. What does the read repair now?
answer: >
  It repairs B: the tombstone takes the place of the value, and the key stays deleted.
about: >
  The story of "A delete without a tombstone", but a delete leaves a tombstone: a version without a value, whose context
  has seen the value it deleted. When both are read, the tombstone overwrites what B holds, as any newer version
  would. It may be forgotten only when every member has it.
cluster:
  nodes: [A, B]
  n: 2
  r: 2
  w: 1
  replication: { tombstones: true, hints: false, antiEntropyInterval: 0 }
steps:
  - do: { put: { node: A, key: k, value: photo, w: 2, client: writer, as: written } }
  - do:
      - rule: { do: drop, message: REPLICATE, to: B, key: k, name: not to B }
      - delete: { node: A, key: k, client: writer, context: written, as: deleted }
      - end-rule: not to B
  - do: { get: { node: A, key: k, client: reader, as: read } }
end: 300ms
label:
  deleted: { node: A, name: reply, op: delete, key: k }
  lost: { node: A, type: lost, name: REPLICATE, peer: B, key: k }
  read: { node: A, name: reply, op: get, key: k }
expect:
  - order: [lost, read]
  - order: [deleted, read]
  - operations: { as: deleted, outcome: ok, count: 1 }
  - operations: { as: read, values: [], count: 1 }
  - state: { node: A, key: k, values: [] }
  - state: { node: B, key: k, values: [] }
