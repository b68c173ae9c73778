# yaml-language-server: $schema=../scenario.schema.json
name: Hinted handoff
lesson: 13
summary: An owner of the key is down during a write.
setting: >
  The key belongs on A, B and C, but not on D. Two copies are enough for a write.
predict: C is down while the key is written. What becomes of its copy?
choices: [D keeps it until C is back, It is dropped, The write waits for C]
right: D keeps it until C is back
answer: D keeps the write as a hint, and hands it to C when C is back.
about: >
  A hint is the write itself, with the name of the owner that it is meant for. The next node on the ring keeps it.
  Under a strict quorum a hint does not count as a copy. Under a sloppy quorum it does, so writes go on when most
  owners are down. The price is that a reader who asks only owners may miss such a write until the hints are delivered.
cluster:
  nodes: [A, B, C, D]
  n: 3
  r: 2
  w: 2
  replication: { readRepair: off, antiEntropyInterval: 0 }
steps:
  - do: { kill: C }
    caption: C dies.
  - when: { event: { node: A, name: member, about: C, status: dead } }
    do: { put: { node: A, key: k, value: v1, client: writer, as: write } }
    caption: A client writes v1. A and B are a quorum.
    look: [write]
    until: write
  - when: { event: { node: D, name: hint-kept, key: k } }
    do: { restart: C }
  - when: { event: { node: D, name: hints-delivered } }
    within: 30s
    do: { note: C is back. }
label:
  killed: { action: kill, node: C }
  write: { node: A, name: request, op: put, key: k }
  kept: { node: D, name: hint-kept, key: k }
  restarted: { action: restart, node: C }
  back: { node: C, name: start, nth: 2 }
  handed over: { node: C, name: stored, key: k }
expect:
  - order: [killed, kept, restarted, handed over]
  - operations: { as: write, outcome: ok, count: 1 }
  - event: { node: D, name: hints-delivered, detail: { target: C }, count: 1 }
  - state: { node: C, key: k, values: [v1] }
picture:
  diagram:
    hide: [{ name: REPLICATE_ACK }, { name: HINTS_ACK }, { node: A, name: reply }]
    say:
      kept: { text: keeps v1 for C, note: because C is down }
proof:
  look: [kept, handed over]
why:
  - caption: D is not an owner, so it answers no read. It only holds the write for C.
    look: [kept]
changes:
  - instead: Hinted handoff
    what: No hints
    # Without hints, there is none to wait for.
    set: { cluster.replication.hints: false, steps.3.when: null, steps.4.when: { settled: true }, end: 10s }
    answer: Without a hint, C comes back without the write.
    before:
      look: [handed over]
      picture: { diagram: { lanes: [A, C, D], say: { kept: keeps v1 for C } } }
    proof:
      look: [back]
      picture: { diagram: { lanes: [A, C, D], say: { back: { text: restarted without v1, tone: bad } } } }
    expect:
      - order: [write, back]
      - state: { node: C, key: k, values: [] }
