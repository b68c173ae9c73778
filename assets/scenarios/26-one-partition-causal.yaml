# yaml-language-server: $schema=../scenario.schema.json
name: One partition, causal
lesson: 26
setting: >
  A hotel keeps its last room on three nodes. The network cuts C off. Ann books the room at A, and then checks her
  booking at C. Bob books the same room at C. This time, the clients ask for causal consistency.
predict: >
  What does Ann see at C, is Bob's booking accepted, and who has the room when the network is back?
answer: >
  C tells Ann "not yet", but Bob is accepted, and afterwards both bookings stand as siblings.
about: >
  Ann carries a session that names her write. C does not have that write, so it refuses to show her something older.
  Bob has seen nothing that C lacks, so C serves him. Causal consistency stays available for every client that stays
  on its side. But it orders only writes of which one knew the other, so it cannot prevent the double booking.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 1
  requestTimeout: 2s
  replication: { antiEntropyInterval: 0 }
steps:
  - do: { put: { node: A, key: room, value: free, w: 3, client: hotel, consistency: causal } }
    show: key
  - after: 200ms
    do: { partition: { groups: [[A, B], [C]] } }
  - do: { put: { node: A, key: room, value: Ann, client: Ann, consistency: causal, as: Ann books } }
  - do: { get: { node: C, key: room, client: Ann, consistency: causal, as: Ann checks } }
  - do: { put: { node: C, key: room, value: Bob, client: Bob, consistency: causal, as: Bob books } }
  - do: { heal: cuts }
  - when: { settled: true }
    do: { get: { node: C, key: room, r: 3, client: hotel, consistency: causal, as: afterwards } }
expect:
  - operations: { as: Ann checks, error: not_yet, count: 1 }
  - operations: { as: Bob books, outcome: ok, count: 1 }
  - operations: { as: afterwards, value: Ann, count: 1 }
  - operations: { as: afterwards, value: Bob, count: 1 }
