# yaml-language-server: $schema=../scenario.schema.json
name: The same writes without siblings
lesson: 7
setting: >
  The network is cut, and each side writes k: red at A, blue at C. After the cut has healed a client reads k, and
  writes violet. One setting differs: of two concurrent writes, the last one wins.
predict: >
  Both writes were acknowledged. What does the read after the cut return?
answer: >
  Only blue. Red is discarded, and no client is told.
about: >
  The same as "Siblings and their repair" but for one setting: last write wins. Both runs are the same until the two
  versions meet. Then one store keeps both for the reader to merge, and this one discards the one with the lower
  timestamp. Under Recordings, the two runs can be compared side by side.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 1
  replication:
    conflicts: { k: last-write-wins }
steps:
  - do: { partition: { groups: [[A, B], [C]] } }
  - do:
      - put: { node: A, key: k, value: red, client: left }
      - put: { node: C, key: k, value: blue, client: right }
  - do: { heal: cuts }
  - when: { settled: true }
    do: { get: { node: A, key: k, r: 3, client: merger, as: before } }
  - do: { put: { node: A, key: k, value: violet, context: before, w: 3, client: merger, as: merged } }
  - do: { get: { node: B, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { as: before, outcome: ok, value: red, count: 0 }
  - event: { name: discarded, key: k }
