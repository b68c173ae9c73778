# yaml-language-server: $schema=../scenario.schema.json
name: R + W > N
lesson: 9
summary: A write misses one replica, and then another dies.
setting: >
  Three replicas hold v0. A write needs two acknowledgements (W = 2), and a read two responses (R = 2). The node that
  takes a request counts itself, and a read stores nothing.
predict: A write at A succeeds, but never reaches C. Then A dies. What does a read at C return?
choices: [The new value, The old value, An error]
right: The new value
answer: The read finds v1, because B is in both quorums.
about: >
  Any two of three replicas and any other two have at least one in common. So every read meets a replica that has each
  acknowledged write. That holds although one of the two replicas with the write is dead, and the node that is asked has
  never heard of the write.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  replication: { readRepair: off, hints: false, antiEntropyInterval: 0 }
steps:
  - do: { put: { node: A, key: k, value: v0, w: 3, client: writer } }
  - do:
      - rule: { do: drop, message: REPLICATE, from: A, to: C, key: k }
      - put: { node: A, key: k, value: v1, client: writer, as: write }
    caption: A takes a write. B stores it too, but the message to C is lost.
    look: [write, copy at B]
    until: copy at B
    slides:
      - caption: B acknowledges it. A and B are a quorum, so the client is told “ok”.
        look: [acknowledged]
  - do: { kill: A }
    caption: A dies.
    look: [killed]
  - do: { get: { node: C, key: k, client: reader, as: read } }
    caption: A client reads at C. C asks B, and returns the newer value.
    look: [read]
label:
  write: { node: A, name: request, op: put, key: k, nth: 2 }
  copy at B: { node: B, name: stored, key: k, nth: 2 }
  acknowledged: { node: A, name: reply, op: put, key: k, nth: 2 }
  killed: { action: kill, node: A }
  read: { node: C, name: reply, op: get, key: k }
expect:
  - operations: { as: write, outcome: ok, count: 1 }
  - order: [acknowledged, killed, read]
  - event: { node: C, name: stored, key: k, count: 1 }
  - operations: { as: read, values: [v1], count: 1 }
  - before: [copy at B, read]
picture:
  diagram:
    hide: [{ name: READ, peer: A, type: send }]
    say:
      acknowledged: { text: ok, note: "W = 2: A and B" }
      read: { note: "R = 2: B and C" }
proof:
  asked: [read]
  look: [copy at B, read]
  picture: { diagram: { say: { copy at B: B is in both quorums } } }
why:
  - caption: R + W > N, here 2 + 2 > 3. So every read quorum overlaps every write quorum.
    look: [acknowledged, read]
changes:
  - instead: "R = 2: C needs a second response, and B has v1"
    what: "R = 1: C's own response is enough"
    set: { cluster.r: 1 }
    answer: With R + W = N, the quorums need not overlap.
    before:
      look: [read]
      picture: { diagram: { say: { acknowledged: ok, read: {} } } }
    proof:
      look: [read]
      until: read
      picture: { diagram: { hide: [{ name: READ }], say: { acknowledged: ok, read: { tone: bad } } } }
    expect:
      - operations: { as: read, values: [v0], count: 1 }
