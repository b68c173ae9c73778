# yaml-language-server: $schema=../scenario.schema.json
name: ABD with reads of one round
lesson: 34
summary: The ABD register, with reads of only one round.
setting: >
  Three nodes form a register that holds v0. A read asks a majority and returns the value with the highest timestamp.
  Client 1 writes v1 at A, but its messages are slow.
predict: Client 2 reads v1. After that, client 3 reads. Do the timestamps keep client 3 from reading v0?
choices: ["Yes, it must read v1", "No, it can read v0", It waits for the write]
right: No, it can read v0
answer: Client 3 reads v0. The highest timestamp in its majority is the old one.
about: >
  This is the register of Attiya, Bar-Noy and Dolev (1995), without the second round of its reads. Only A has v1 so
  far. Client 2 asks B and A, and returns v1. Then client 3 asks C and B, and returns v0. No single node could behave
  like this, so the register is not linearizable. The real algorithm lets a reader finish the write that it has seen:
  it writes the value back, with the same timestamp, and responds when a majority has it. Every later majority then
  contains a node with that value or a newer one. The price is a second round for each read. No leader is needed.
cluster:
  kind: register
  nodes: [A, B, C]
  settings: { writeBack: false }
steps:
  - do: { put: { node: A, key: k, value: v0, client: client 1 } }
  - when: { event: { name: stored, key: k, nth: 3 } }
    after: 200ms
    do:
      - rule: { do: hold, message: WRITE, from: A, name: slow }
      - rule: { do: hold, message: READ, from: B, to: C, name: slow }
      - rule: { do: hold, message: WRITE, from: B, to: C, name: slow }
      - rule: { do: hold, from: C, to: A, name: slow }
  - do: { put: { node: A, key: k, value: v1, client: client 1, as: slow write } }
    background: true
    caption: To write v1, A asks B for its timestamp, and takes a higher one. The messages with v1 are slow.
    look: [write]
    picture: { diagram: { say: { first phase: { text: timestamp?, on: message } } } }
  - when: { event: { node: A, name: stored, key: k } }
    after: 200ms
    do: { get: { node: B, key: k, client: client 2, as: first } }
    caption: Client 2 reads at B, which asks A. A's v1 has a higher timestamp than B's v0.
    look: [first answered]
  - do: { get: { node: C, key: k, client: client 3, as: second } }
    caption: Then client 3 reads at C, which asks B. Both have v0.
    look: [second answered]
    until: second answered
  - do:
      - call: { node: B, request: { kind: state, key: k }, as: state of B }
      - end-rule: slow
  - when: { idle: true }
    do: { note: The write is acknowledged at last. }
label:
  write: { node: A, name: request, op: put, key: k, nth: 2 }
  first phase: { node: A, type: send, name: READ, peer: B, after: write }
  slow copy: { node: A, type: send, name: WRITE, peer: B, after: write }
  first reply: { node: A, type: send, name: READ_REPLY, peer: B }
  first answered: { node: B, name: reply, op: get, key: k }
  second asked: { node: C, name: request, op: get, key: k }
  second reply: { node: B, type: send, name: READ_REPLY, peer: C }
  second answered: { node: C, name: reply, op: get, key: k }
expect:
  - order: [first answered, second asked]
  - operations: { as: first, values: [v1], count: 1 }
  - operations: { as: second, values: [v0], count: 1 }
  - operations: { as: state of B, result: { value: v0 }, count: 1 }
  - operations: { as: slow write, outcome: ok, count: 1 }
  - check: { model: kv, is: invalid }
picture:
  diagram:
    clients: true
    hide:
      - { name: READ, op: put }
      - { name: READ_REPLY, op: put }
      - { node: B, type: send, name: READ, peer: C }
      - { node: B, type: send, name: WRITE, peer: C }
      - { node: C, type: send, peer: A }
    words: { READ: "", READ_REPLY: "", WRITE: write, WRITE_ACK: ok }
    say:
      first phase: { text: "", on: message }
      slow copy: { text: slow, on: message }
      first reply: { text: v1, on: message }
      second reply: { text: "{value}", on: message }
    next: [first answered, second asked]
proof:
  look: [first answered, second answered]
  until: second answered
  picture:
    diagram:
      say:
        first answered: { text: "2 of 3: A and B", note: B keeps v0 }
        second answered: { text: "2 of 3: B and C", tone: bad }
why:
  - caption: The two majorities overlap only in B. B has passed v1 on to client 2, but has not stored it.
    look: [first answered, second reply]
    picture:
      diagram:
        say: { first answered: does not store v1, second reply: { text: still v0, tone: bad, on: message } }
  - caption: Until the write has reached a majority, one read can find it and the next can miss it.
    look: [write, slow copy]
changes:
  - instead: A read has one round
    what: A read writes its value back to a majority
    set: { cluster.settings.writeBack: true }
    answer: Client 2 gets its response only when a majority has v1, so every later read finds v1.
    label:
      written back: { node: B, name: stored, after: write }
      first copy: { node: B, type: send, name: WRITE, peer: A }
      second copy: { node: C, type: send, name: WRITE, peer: B }
    before:
      look: [first answered, second answered]
      picture:
        diagram:
          clients: false
          say: { first answered: "", second answered: { tone: bad } }
    proof:
      look: [written back, second answered]
      until: second answered
      picture:
        diagram:
          clients: false
          say:
            written back: writes v1 back
            first copy: { text: "", on: message }
            second copy: { text: "", on: message }
            second answered: { tone: good }
    expect:
      - order: [written back, first answered, second asked]
      - operations: { as: second, values: [v1], count: 1 }
      - operations: { as: state of B, result: { value: v1 }, count: 1 }
      - check: { model: kv, is: valid }
