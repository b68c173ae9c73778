# yaml-language-server: $schema=../scenario.schema.json
name: One partition
lesson: 26
summary: The last hotel room, under three kinds of consistency.
setting: >
  A hotel keeps its last room on three nodes. Consistency is eventual: one replica is enough for a request. The network
  cuts C off.
predict: Ann books the room at A. Then Bob books it at C. Who is told “ok”?
choices: [Both, Only Ann, Neither]
right: Both
answer: Both get the room, because each side responds without the other.
about: >
  Every request is served at once, on both sides. That is availability, and it has two prices. C responds with what
  it has, so Ann does not see her own booking there. And the hotel must settle the conflict later. Causal consistency
  removes the first price, and strong consistency both. Each pays with requests that C refuses.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 1
  requestTimeout: 2s
  replication: { antiEntropyInterval: 0 }
steps:
  - do: { put: { node: A, key: room, value: free, w: 3, client: hotel } }
    show: key
  - after: 200ms
    do: { partition: { groups: [[A, B], [C]] } }
    caption: The network cuts C off.
  - do: { put: { node: A, key: room, value: Ann, client: Ann, as: Ann books } }
    caption: Ann books the room at A, and is told “ok”.
    look: [Ann is answered]
  - after: 50ms
    do: { get: { node: C, key: room, client: Ann, as: Ann checks } }
    caption: Ann checks her booking at C. There the room is still free.
    look: [Ann checks]
  - do: { put: { node: C, key: room, value: Bob, client: Bob, as: Bob books } }
    caption: Bob books the same room at C, and is told “ok”.
    look: [Bob is answered]
    until: Bob is answered
  - after: 50ms
    do: { heal: cuts }
  - when: { settled: true }
    do: { get: { node: C, key: room, r: 3, client: hotel, as: afterwards } }
label:
  Ann is answered: { node: A, name: reply, op: put, nth: 2 }
  Ann checks: { node: C, name: reply, op: get }
  Bob is answered: { node: C, name: reply, op: put }
  A replies: { node: C, type: receive, name: READ_REPLY, peer: A }
  B replies: { node: C, type: receive, name: READ_REPLY, peer: B }
  afterwards: { node: C, name: reply, op: get, nth: 2 }
expect:
  - operations: { as: Ann checks, value: free, count: 1 }
  - operations: { as: Bob books, outcome: ok, count: 1 }
  - operations: { as: afterwards, value: Ann, count: 1 }
  - operations: { as: afterwards, value: Bob, count: 1 }
  - operations: { as: Ann books, outcome: ok, count: 1 }
picture:
  diagram:
    hide: [{ name: READ }, { name: hint-kept }, { name: HINTS }, { name: REPLICATE, op: get }]
    say:
      Ann is answered: "Ann books the room: ok"
      Bob is answered: { text: "Bob books: ok", tone: bad }
proof:
  look: [Ann is answered, Bob is answered]
  until: Bob is answered
  picture:
    diagram: { say: { Bob is answered: { text: "Bob books it too: ok", note: C answers alone, tone: bad } } }
why:
  - caption: After the partition heals, a read of all replicas finds both bookings. The hotel must choose.
    look: [A replies, B replies, afterwards]
    until: afterwards
changes:
  - instead: "Eventual: one replica is enough for a request"
    what: "Causal: a read never misses what its client wrote or saw, or what led to that"
    set: { steps.3.do.put.consistency: causal, steps.4.do.get.consistency: causal }
    answer: C lacks Ann's booking, so it refuses her read. Bob is still accepted.
    before: &before
      look: [Bob is answered]
    proof:
      look: [Ann checks]
      until: Bob is answered
    expect:
      - operations: { as: Ann checks, outcome: fail, count: 1 }
      - operations: { as: Bob books, outcome: ok, count: 1 }
  - instead: "Eventual: one replica is enough for a request"
    what: "Strong: a request needs a majority, and C is alone"
    set: { cluster.replication.consistency: strong }
    answer: C has no majority, so it refuses Ann's read and Bob's booking. The room is Ann's alone.
    label:
      told: { node: B, type: receive, name: HEARTBEAT, after: Ann is answered }
    before: *before
    proof:
      look: [Bob is answered]
      until: Bob is answered
      picture:
        diagram:
          only: [Ann is answered, Ann checks]
          roles: false
          say:
            {
              told: { text: committed, on: message },
              Bob is answered: "Bob: refused",
              Ann checks: "read: refused",
            }
    expect:
      - operations: { as: Ann checks, outcome: fail, count: 1 }
      - operations: { as: Bob books, outcome: fail, count: 1 }
      - operations: { as: afterwards, values: [Ann], count: 1 }
