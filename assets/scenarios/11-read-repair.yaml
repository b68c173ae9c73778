# yaml-language-server: $schema=../scenario.schema.json
name: Read repair
lesson: 11
summary: One replica has missed a write.
setting: >
  Three replicas hold v0. A write needs only one of them, and a read waits for all three responses.
  Nobody notices when a message is lost.
predict: A takes v1, and its message to C is lost. Then a client reads at B. Who sends v1 to C?
choices: ["A, which took the write", "B, which took the read", The client]
right: B, which took the read
answer: B sees from the responses that C is behind, so B repairs C.
about: >
  A read that asks several replicas sees where they differ. The reader gets the newest value, and the coordinator also
  sends it to the stale replicas. No client has written anything for it. A key that nobody reads is not repaired in
  this way: that is the work of anti-entropy.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 1
  replication: { hints: false, antiEntropyInterval: 0 }
steps:
  - do: { put: { node: A, key: k, value: v0, w: 3, client: writer } }
  - do:
      - rule: { do: drop, message: REPLICATE, from: A, to: C, key: k }
      - put: { node: A, key: k, value: v1, client: writer }
    caption: A writes v1. Its message to C is lost.
    look: [lost]
  - when: { event: { node: B, name: stored, key: k } }
    do: { get: { node: B, key: k, r: 3, client: reader, as: read } }
    caption: A client reads at B, which asks A and C. C responds with the old value.
    look: [old answer]
    until: read
    picture: { diagram: { hide: [{ name: REPLICATE, op: get }] } }
    slides:
      - caption: B returns v1 to the client, and sends v1 to C.
        look: [repaired]
        until: repaired
end: 300ms
label:
  lost: { node: A, type: lost, name: REPLICATE, key: k }
  asked: { node: B, name: request, op: get, key: k }
  old answer: { node: C, type: send, name: READ_REPLY, key: k }
  read: { node: B, name: reply, op: get, key: k }
  repaired: { node: C, name: stored, key: k, nth: 2 }
expect:
  - order: [lost, asked]
  - operations: { as: read, values: [v1], count: 1 }
  - before: [old answer, repaired]
  - event: { type: send, name: REPLICATE, peer: C, op: get, key: k, count: 1 }
  - state: { node: C, key: k, values: [v1] }
picture:
  diagram:
    say:
      old answer: { text: old v0, on: message, tone: bad }
proof:
  look: [old answer, repaired]
why:
  - caption: The repair needs no new write, but it needs a read. A key that nobody reads would stay stale.
    look: [read, repaired]
changes:
  - instead: Read repair
    what: No read repair
    set: { cluster.replication.readRepair: "off" }
    answer: The reader still gets v1, but C keeps the old value.
    before:
      look: [repaired]
      picture: &plain { diagram: { say: { old answer: { text: "", on: message } } } }
    proof:
      look: [read]
      picture: *plain
    expect:
      - operations: { as: read, values: [v1], count: 1 }
      - state: { node: C, key: k, values: [v0] }
