# yaml-language-server: $schema=../scenario.schema.json
name: One partition, strong
lesson: 26
setting: >
  A hotel keeps its last room on three nodes. The network cuts C off. Ann books the room at A, and then checks her
  booking at C. Bob books the same room at C. This time the key is strong: Raft orders all requests.
predict: >
  What does Ann see at C, is Bob's booking accepted, and who has the room when the network is back?
answer: >
  C refuses both Ann and Bob, and afterwards the room is Ann's alone.
about: >
  A and B are a majority, so they go on. C runs, and has a replica, but it cannot know what the others have decided. So
  it refuses reads as well as writes, and tells Bob that his request had no effect. There is never a conflict to
  settle. This is the choice of the CAP theorem: during a partition, a store can be linearizable or available on both
  sides, but not both (Gilbert and Lynch 2002).
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 1
  requestTimeout: 2s
  replication: { consistency: strong, antiEntropyInterval: 0 }
steps:
  - do: { put: { node: A, key: room, value: free, w: 3, client: hotel, consistency: strong } }
    show: raft
  - after: 200ms
    do: { partition: { groups: [[A, B], [C]] } }
  - do: { put: { node: A, key: room, value: Ann, client: Ann, consistency: strong, as: Ann books } }
  - do: { get: { node: C, key: room, client: Ann, consistency: strong, as: Ann checks } }
  - do: { put: { node: C, key: room, value: Bob, client: Bob, consistency: strong, as: Bob books } }
  - do: { heal: cuts }
  - when: { settled: true }
    do: { get: { node: C, key: room, r: 3, client: hotel, consistency: strong, as: afterwards } }
expect:
  - operations: { as: Ann checks, error: quorum_not_met, count: 1 }
  - operations: { as: Bob books, outcome: fail, count: 1 }
  - operations: { as: afterwards, value: Ann, count: 1 }
  - operations: { as: afterwards, value: Bob, count: 0 }
