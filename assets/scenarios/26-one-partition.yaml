# yaml-language-server: $schema=../scenario.schema.json
name: One partition
lesson: 26
setting: >
  A hotel keeps its last room on three nodes. The network cuts C off. Ann books the room at A, and then checks her
  booking at C. Bob books the same room at C. The key is eventual, and one copy is enough for an answer.
predict: >
  What does Ann see at C, is Bob's booking accepted, and who has the room when the network is back?
answer: >
  Ann sees a free room, Bob is accepted, and afterwards both bookings stand as siblings.
about: >
  Every request is answered at once, on both sides. That is availability, and it has two prices. C answers with what
  it has, so Ann does not see her own booking. And neither side knows of the other's write, so the hotel must settle
  the conflict later. The next two lessons play the same steps with causal and with strong consistency.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 1
  requestTimeout: 2s
  replication: { antiEntropyInterval: 0 }
steps:
  - do: { put: { node: A, key: room, value: free, w: 3, client: hotel, consistency: eventual } }
    show: key
  - do: { partition: { groups: [[A, B], [C]] } }
  - do: { put: { node: A, key: room, value: Ann, client: Ann, consistency: eventual, as: Ann books } }
  - do: { get: { node: C, key: room, client: Ann, consistency: eventual, as: Ann checks } }
  - do: { put: { node: C, key: room, value: Bob, client: Bob, consistency: eventual, as: Bob books } }
  - do: { heal: cuts }
  - when: { settled: true }
    do: { get: { node: C, key: room, r: 3, client: hotel, consistency: eventual, as: afterwards } }
expect:
  - operations: { as: Ann checks, value: free, count: 1 }
  - operations: { as: Bob books, outcome: ok, count: 1 }
  - operations: { as: afterwards, value: Ann, count: 1 }
  - operations: { as: afterwards, value: Bob, count: 1 }
