# yaml-language-server: $schema=../scenario.schema.json
name: Are quorum reads linearizable?
lesson: 12
summary: Two readers ask a majority, one after the other.
setting: >
  Three replicas hold v0. A write needs two of them. A read takes the first two responses (the third is not drawn),
  and stores nothing. Client 1 writes v1 at A, but its messages to B and C are slow.
predict: Client 2 reads v1. After that, client 3 reads. What can it get?
choices: [Only v1, v0 or v1, It waits for the write]
right: v0 or v1
answer: Client 3 reads the old value, after client 2 has read the new one.
about: >
  v1 is written, and only A has it so far: its messages to B and C are slow. Client 2 asks A and B and is shown v1.
  After that client 3 asks B and C and is shown v0. Both asked a majority, and R + W > N; yet the second read, which
  began after the first was over, went back in time. The write was not finished, so nothing promised was broken: a
  quorum is not a linearizable register.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  requestTimeout: 20s
  replication: { readRepair: off, hints: false, antiEntropyInterval: 0 }
steps:
  - do: { put: { node: A, key: k, value: v0, w: 3, client: client 1 } }
  - do:
      - rule: { do: hold, message: REPLICATE, from: A, key: k, name: slow copies }
      - rule: { do: hold, message: READ_REPLY, from: C, to: B, key: k, name: C is late }
      - rule: { do: hold, message: READ_REPLY, from: A, to: C, key: k, name: A is late }
  - do: { put: { node: A, key: k, value: v1, client: client 1, as: slow write } }
    background: true
    caption: Client 1 writes v1. Only A has it so far.
    look: [write]
  - when: { event: { node: A, name: stored, key: k, nth: 1 } }
    after: 1600ms
    do: { get: { node: B, key: k, client: client 2, as: first } }
    caption: Client 2 reads at B. A and B respond, and the newer value is v1.
    look: [first answered]
  - do: { get: { node: C, key: k, client: client 3, as: second } }
    caption: Then client 3 reads at C. B and C respond.
    look: [second answered]
    until: second answered
  - do:
      - end-rule: slow copies
      - end-rule: C is late
      - end-rule: A is late
  - when: { idle: true }
    do: { note: The write is acknowledged at last. }
label:
  write: { node: A, name: request, op: put, key: k, nth: 2 }
  slow copy: { node: A, type: send, name: REPLICATE, peer: B, key: k, nth: 2 }
  first answered: { node: B, name: reply, op: get, key: k }
  second asked: { node: C, name: request, op: get, key: k }
  second answered: { node: C, name: reply, op: get, key: k }
expect:
  - order: [first answered, second asked]
  - operations: { as: first, outcome: ok, value: v1, count: 1 }
  - operations: { as: second, outcome: ok, value: v0, count: 1 }
  - operations: { as: slow write, outcome: ok, count: 1 }
  - check: { model: kv, is: invalid }
picture:
  diagram:
    clients: true
    hide:
      - { node: B, name: READ, peer: C, type: send }
      - { node: C, name: READ, peer: A, type: send }
      - { node: C, name: READ_REPLY, peer: B, type: send }
      - { node: A, name: READ_REPLY, peer: C, type: send }
    say:
      slow copy: { text: slow write, on: message }
      second answered: { tone: bad }
    next: [first answered, second asked]
proof:
  look: [first answered, second answered]
  until: second answered
  picture:
    diagram:
      say:
        first answered: { text: "2 of 3: A and B", note: B does not store v1 }
        second answered: { text: "2 of 3: B and C", tone: bad }
why:
  - caption: Client 3 heard from a majority too. But neither B nor C has stored v1.
    look: [second answered]
  - caption: R + W > N covers only writes that were acknowledged. This write is still in flight.
    look: [write]
changes:
  - instead: A read only reads
    what: A read writes its value back first
    set: { cluster.replication.readRepair: blocking }
    answer: B stores v1 before it responds. Now a majority has v1, so the second read must see it.
    before:
      look: [second answered]
      picture: { diagram: { clients: false } }
    proof:
      look: [second answered]
      until: second answered
      picture:
        {
          diagram:
            {
              clients: false,
              say: { first answered: "stores v1, read: v1", second answered: { tone: good } },
            },
        }
    expect:
      - order: [first answered, second asked]
      - operations: { as: second, outcome: ok, value: v1, count: 1 }
      - check: { model: kv, is: valid }
