# yaml-language-server: $schema=../scenario.schema.json
name: R + W ≤ N
lesson: 10
summary: One replica is enough for a write, and one for a read.
setting: >
  Three replicas hold v0. One is enough for a write (W = 1), and one for a read (R = 1). Messages from A to C are slow.
predict: A write at A is acknowledged. Right after that, a client reads at C. What does it get?
choices: [The new value, It waits for the write, The old value]
right: The old value
answer: The read misses a write that was acknowledged, because the message to C is still in flight.
about: >
  A acknowledges a write as soon as it has stored it, and replicates it afterwards. A read at C waits for no other
  replica, and C may not have heard yet. Both are as fast as they can be, and the replicas agree in the end. The longer
  the replication lag, the more reads miss a write that was acknowledged before they began.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 1
  replication: { readRepair: off, hints: false, antiEntropyInterval: 0 }
steps:
  - do: { put: { node: A, key: k, value: v0, w: 3, client: writer } }
  - do:
      - rule: { do: hold, message: REPLICATE, from: A, to: C, name: slow copy }
      - put: { node: A, key: k, value: v1, client: writer, as: write }
    caption: A has v1, and tells the client “ok” at once.
    look: [write]
  - when: { event: { node: B, name: stored, key: k } }
    do: { get: { node: C, key: k, client: reader, as: first } }
    caption: After that, a client reads at C. C responds at once, with v0.
    look: [read]
    until: read
  - do: { end-rule: slow copy }
    caption: Then the write reaches C.
    look: [copy at C]
    until: copy at C
  - when: { event: { node: C, name: stored, key: k } }
    do: { get: { node: C, key: k, client: reader, as: second } }
label:
  write: { node: A, name: reply, op: put, key: k, nth: 2 }
  read: { node: C, name: reply, op: get, key: k }
  slow copy: { node: A, type: send, name: REPLICATE, peer: C, nth: 2 }
  copy at C: { node: C, name: stored, key: k, nth: 2 }
  second read: { node: C, name: reply, op: get, key: k, nth: 2 }
expect:
  - order: [write, read, copy at C]
  - operations: { as: first, values: [v0], count: 1 }
  - stale-reads: { key: k, count: 1 }
  - operations: { as: second, values: [v1], count: 1 }
  - converged: true
picture:
  diagram:
    say:
      write: { text: "write v1: ok", note: "W = 1: A is enough" }
      read: { note: "R = 1: C is enough", tone: bad }
proof:
  look: [write, read]
  until: copy at C
why:
  - caption: R + W ≤ N, so the quorums need not overlap. The write waited only for A, the read only for C.
    look: [write, read]
  - caption: The replicas converge eventually. A later read gets v1.
    look: [copy at C, second read]
    until: second read
changes:
  - instead: "R = 1: C's own response is enough"
    what: "R = 3: C waits for A and B, and returns the newest value"
    set: { cluster.r: 3 }
    answer: Now R + W > N, so the two quorums must overlap.
    before:
      look: [read]
      picture: { diagram: { say: { write: "write v1: ok", read: { tone: bad } } } }
    proof:
      look: [read]
      until: copy at C
      picture:
        diagram:
          say: { write: "write v1: ok", read: { tone: good } }
    expect:
      - operations: { as: first, values: [v1], count: 1 }
