# yaml-language-server: $schema=../scenario.schema.json
name: Concurrent writes under last write wins
lesson: 7
setting: >
  The network is partitioned, and each side writes a cart: milk at A, bread at B. After the partition has healed, a
  client reads it, and writes it again. One setting differs: of two concurrent writes, the last one wins.
predict: >
  Both writes were acknowledged. What does the read after the partition return?
answer: >
  Only bread. Milk is discarded, and no client is told.
about: >
  The same as "Concurrent writes" but for one setting: last write wins. Both runs are the same until the two
  versions meet. Then one store keeps both for the reader to merge, and this one keeps only the one that counts as
  the last. Under Recordings, the two runs can be compared side by side.
cluster:
  nodes: [A, B]
  n: 2
  r: 1
  w: 1
  replication: { hints: false, antiEntropyInterval: 0, conflicts: { cart: last-write-wins } }
steps:
  - do:
      - partition: { groups: [[A], [B]] }
      - put: { node: A, key: cart, value: milk, client: left }
  - do: { put: { node: B, key: cart, value: bread, client: right } }
  - do: { heal: cuts }
  - when: { settled: true }
    do: { get: { node: A, key: cart, r: 2, client: merger, as: before } }
  - after: 50ms
    do: { put: { node: A, key: cart, value: milk + bread, context: before, w: 2, client: merger } }
  - do: { get: { node: B, key: cart, r: 2, client: reader, as: after } }
expect:
  - operations: { as: before, outcome: ok, value: milk, count: 0 }
  - event: { name: discarded, key: cart }
