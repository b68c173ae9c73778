# yaml-language-server: $schema=../scenario.schema.json
name: Quorum reads that write back
lesson: 12
setting: >
  The same slow write and the same two readers. One setting differs: a read returns a value only when two replicas have
  it.
predict: >
  Client 2 is shown v1 again. What is client 3 shown this time?
answer: >
  v1, because the first read wrote v1 back before it returned.
about: >
  The story of "Are quorum reads linearizable?" with one setting changed: a read returns a value only when a write
  quorum has it. B learns v1 from A, and stores it before it responds to client 2. So client 3, who hears from B and C,
  must see v1. Reads cost a second round trip when replicas differ, and the register is linearizable (Attiya, Bar-Noy
  and Dolev 1995).
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  requestTimeout: 20s
  replication: { readRepair: blocking, hints: false, antiEntropyInterval: 0 }
steps:
  - do: { put: { node: A, key: k, value: v0, w: 3, client: client 1 } }
  - do:
      - rule: { do: hold, message: REPLICATE, from: A, key: k, name: slow copies }
      - rule: { do: hold, message: READ_REPLY, from: C, to: B, key: k, name: C is late }
      - rule: { do: hold, message: READ_REPLY, from: A, to: C, key: k, name: A is late }
  - do: { put: { node: A, key: k, value: v1, client: client 1, as: slow write } }
    background: true
  - when: { event: { node: A, name: stored, key: k, nth: 1 } }
    do: { get: { node: B, key: k, client: client 2, as: first } }
  - do: { get: { node: C, key: k, client: client 3, as: second } }
  - do:
      - end-rule: slow copies
      - end-rule: C is late
      - end-rule: A is late
  - when: { idle: true }
    do: { note: The write is acknowledged at last. }
label:
  first answered: { node: B, name: reply, op: get, key: k }
  second asked: { node: C, name: request, op: get, key: k }
expect:
  - order: [first answered, second asked]
  - operations: { as: first, outcome: ok, value: v1, count: 1 }
  - operations: { as: second, outcome: ok, value: v1, count: 1 }
  - operations: { as: slow write, outcome: ok, count: 1 }
  - check: { model: kv, is: valid }
