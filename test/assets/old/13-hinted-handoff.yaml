name: Sloppy quorum, hinted handoff
lesson: 13
setting: >
  Five nodes, and the key k belongs on B, A and C. C is killed while k is written; two copies are enough for a
  write. C is started again. Then B and C are killed together, and k is written once more.
predict: >
  C is down while k is written. Where is the third copy meanwhile, and what becomes of it when C is back?
answer: >
  E keeps it as a hint for C, and delivers it when C is back.
about: >
  The key k lives on B, A and C, in this order; E comes next on the ring, then D. C is killed, and k is written. Two
  of three is a quorum, so the write is acknowledged, and E keeps a hint for C: the write itself and for whom it is.
  When C is back, E delivers it. Then B and C are killed. A strict quorum refuses a write now, for a stand-in's copy
  is no copy on an owner; a sloppy one accepts it, because E and D have it. Available, and not fresh: a reader who
  asks owners only may miss it until the hints are delivered.
cluster:
  nodes: [A, B, C, D, E]
  n: 3
  r: 2
  w: 2
  replication: { readRepair: off, antiEntropyInterval: 0 }
steps:
  - do: { kill: C }
  - when: { event: { node: A, name: member, about: C, status: dead } }
    do: { put: { node: A, key: k, value: one, client: writer, as: first } }
  - when: { event: { node: E, name: hint-kept, key: k } }
    do: { restart: C }
  - when: { event: { node: E, name: hints-delivered } }
    do: { snapshot: delivered }
  - do:
      - kill: B
      - kill: C
  - when: { event: { node: A, name: member, about: B, status: dead } }
    do: { note: A believes that B is dead. }
  - when: { settled: [A, D, E] }
    do:
      - put: { node: A, key: k, value: two, client: writer, as: strict }
      - put: { node: A, key: k, value: two, sloppy: true, client: writer, as: sloppy }
      - get: { node: D, key: k, sloppy: true, client: reader, as: read }
  - do:
      - restart: B
      - restart: C
  - when: { event: { name: stored, key: k, nth: 2 } }
    do: { note: Both have the second value. }
label:
  killed: { action: kill, node: C }
  written: { node: A, name: reply, op: put, key: k }
  kept: { node: E, name: hint-kept, key: k }
  restarted: { action: restart, node: C }
  delivered: { node: E, name: hints-delivered }
expect:
  - order: [killed, kept, restarted, delivered]
  - operations: { as: first, outcome: ok, count: 1 }
  - event: { node: E, name: hint-kept, key: k, detail: { target: C }, count: 1 }
  - event: { node: E, name: hints-delivered, detail: { target: C }, count: 1 }
  - operations: { as: strict, outcome: ok, count: 0 }
  - operations: { as: sloppy, outcome: ok, count: 1 }
  - operations: { as: read, outcome: ok, value: two, count: 1 }
  - state: { node: C, key: k, values: [two] }
  - state: { node: B, key: k, values: [two] }
  - lost-writes: { count: 0 }
