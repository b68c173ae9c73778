# yaml-language-server: $schema=../scenario.schema.json
name: Concurrent writes
lesson: 7
summary: Both sides of a partition write the same key.
setting: >
  Two replicas keep a shopping cart, and a write needs only one of them. A read asks both.
  A version replaces only those versions that its writer had seen.
predict: During a partition, A writes milk and B writes bread. What does a read return afterwards?
choices: [Milk and bread, Only the later write, An error]
right: Milk and bread
answer: The read returns both values, because neither write has seen the other.
about: >
  Neither write can have known of the other, so they are concurrent, and the store keeps both as siblings.
  The reader merges them, and writes the result with the context that it was given. That write has seen both, so it
  replaces both.
cluster:
  nodes: [A, B]
  n: 2
  r: 1
  w: 1
  replication: { hints: false, antiEntropyInterval: 0 }
steps:
  - do:
      - partition: { groups: [[A], [B]] }
      - put: { node: A, key: cart, value: milk, client: left }
    caption: The network is partitioned, and A takes a write.
    look: [milk]
  - do: { put: { node: B, key: cart, value: bread, client: right } }
    caption: B takes a write too, and knows nothing of the milk.
    look: [bread]
  - do: { heal: cuts }
  - when: { settled: true }
    do: { get: { node: A, key: cart, r: 2, client: merger, as: before } }
    caption: The partition heals. A client reads at A, which asks B.
    look: [read]
    until: read
  - after: 50ms
    do: { put: { node: A, key: cart, value: milk + bread, context: before, w: 2, client: merger } }
  - do: { get: { node: B, key: cart, r: 2, client: reader, as: after } }
label:
  milk: { node: A, name: request, op: put, key: cart }
  bread: { node: B, name: request, op: put, key: cart }
  read: { node: A, name: reply, op: get, key: cart }
  merged: { node: A, name: request, op: put, key: cart, nth: 2 }
  merged at B: { node: B, name: stored, key: cart, after: merged }
expect:
  - concurrent: [milk, bread]
  - operations: { as: before, values: [milk, bread], count: 1 }
  - before: [milk, read, merged]
  - before: [bread, merged]
  - operations: { as: after, values: [milk + bread], count: 1 }
  - state: { node: A, key: cart, values: [milk + bread] }
  - state: { node: B, key: cart, values: [milk + bread] }
  - lost-writes: { count: 0 }
picture:
  diagram:
    hide: [{ name: REPLICATE, type: lost }, { name: REPLICATE, op: get }, { name: REPLICATE_ACK }]
proof:
  asked: [read]
  look: [milk, bread, read]
  until: read
  picture:
    { diagram: { versions: true, concurrent: [milk, bread], say: { read: { note: kept as siblings } } } }
why:
  - caption: The reader merges the two. This write has seen both values, so it replaces both.
    look: [merged, merged at B]
    until: merged at B
changes:
  - instead: "Siblings: concurrent values are both kept"
    what: "Last write wins: bread counts as the last write"
    set: { cluster.replication.conflicts: { cart: last-write-wins } }
    answer: The milk is discarded, and no client is told.
    before: { look: [read] }
    proof:
      look: [read]
      until: read
    expect:
      - operations: { as: before, values: [bread], count: 1 }
      - event: { name: discarded, key: cart }
