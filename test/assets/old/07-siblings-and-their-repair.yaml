name: Siblings and their repair
lesson: 7
setting: >
  The key k is kept on three nodes. The network is cut, and each side writes k: red at A, blue at C. After the cut
  has healed a client reads k, merges what it finds into violet, and writes that back.
predict: >
  How many values does a read return after the cut, and how many after the merged value has been written?
answer: >
  Two after the cut, and one after the merged value has been written.
about: >
  Both sides of a cut write the same key. Neither write can have known of the other, so after the cut has healed a
  read returns both: two siblings, whose clocks cannot be compared. The reader merges them and writes back with the
  context it was given. That write has seen both, so it takes the place of both, and one value is left.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 1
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
label:
  red: { node: A, name: request, op: put, key: k }
  blue: { node: C, name: request, op: put, key: k }
  violet: { node: A, name: request, op: put, key: k, nth: 2 }
expect:
  - concurrent: [red, blue]
  - operations: { as: before, outcome: ok, value: red, count: 1 }
  - operations: { as: before, outcome: ok, value: blue, count: 1 }
  - event: { name: conflict, key: k }
  - before: [red, violet]
  - before: [blue, violet]
  - operations: { as: after, outcome: ok, value: violet, count: 1 }
  - operations: { as: after, outcome: ok, value: red, count: 0 }
  - operations: { as: after, outcome: ok, value: blue, count: 0 }
  - state: { node: A, key: k, values: [violet] }
  - state: { node: C, key: k, values: [violet] }
  - lost-writes: { count: 0 }
