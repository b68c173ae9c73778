# yaml-language-server: $schema=../scenario.schema.json
name: Hinted handoff
lesson: 13
summary: An owner of the key is down during a write.
setting: >
  The owners of the key are A, B and C. D is the next node on the ring. Two owners must acknowledge a write.
  The nodes probe each other, which is not drawn.
predict: C is down while A takes a write. Who keeps the write for C meanwhile?
choices: ["A, which took the write", "B, the other owner", "D, which is not an owner"]
right: D, which is not an owner
answer: D keeps the write as a hint, and delivers it when C is back.
about: >
  A hint is the write itself, with the name of the owner that it is meant for. A fallback node, the next on the ring,
  keeps it. Under a strict quorum a hint does not count towards W. Under a sloppy quorum it does, so writes go on when
  most owners are down. The price is that a reader who asks only owners may miss such a write until the hints are
  delivered.
cluster:
  nodes: [A, B, C, D]
  n: 3
  r: 2
  w: 2
  replication: { readRepair: off, antiEntropyInterval: 0 }
steps:
  - do: { kill: C }
    caption: C dies, and responds to no probes. So A declares C dead.
    look: [given up]
    until: given up
  - when: { event: { node: A, name: member, about: C, status: dead } }
    do: { put: { node: A, key: k, value: v1, client: writer, as: write } }
    caption: A takes a write. B stores and acknowledges it. The write for C goes to D.
    look: [write, kept]
    picture: &ok { diagram: { say: { acknowledged: ok } } }
  - after: 50ms
    do: { restart: C }
    caption: C restarts, and D hears of it.
    look: [seen again]
    until: seen again
    picture: *ok
    slides:
      - caption: D sends v1 to C.
        look: [handed over]
        until: handed over
        picture: *ok
  - when: { settled: true }
    do: { note: C is back. }
end: 10s
label:
  killed: { action: kill, node: C }
  given up: { node: A, name: member, about: C, status: dead }
  write: { node: A, name: request, op: put, key: k }
  kept: { node: D, name: hint-kept, key: k }
  acknowledged: { node: A, name: reply, op: put, key: k }
  restarted: { action: restart, node: C }
  back: { node: C, name: start, nth: 2 }
  seen again: { node: D, name: member, about: C, status: alive, after: restarted }
  hint: { node: D, type: send, name: HINTS }
  handed over: { node: C, name: stored, key: k }
expect:
  - order: [killed, kept, restarted, handed over]
  - operations: { as: write, outcome: ok, count: 1 }
  - event: { node: D, name: hints-delivered, detail: { target: C }, count: 1 }
  - state: { node: C, key: k, values: [v1] }
picture:
  diagram:
    hide: [{ node: D, name: REPLICATE_ACK }, { name: HINTS_ACK }]
    say:
      given up: declares C dead
      kept: keeps v1 for C
      seen again: C is back
      hint: { text: "", on: message }
      handed over: gets the hint
proof:
  asked: [kept]
  look: [kept, handed over]
  picture: *ok
why:
  - caption: In this strict quorum only owners count, so “ok” needed A and B. A sloppy quorum would count D too.
    look: [kept, acknowledged]
    picture: *ok
changes:
  - instead: Hinted handoff
    what: No hints
    set: { cluster.replication.hints: false }
    answer: Without a hint, nobody hands C the write when it is back.
    before:
      look: [handed over]
      picture:
        diagram:
          { lanes: [A, C, D], hide: &answers [{ name: REPLICATE_ACK }, { name: HINTS_ACK }, { name: reply }] }
    proof:
      look: [back]
      picture:
        diagram:
          { lanes: [A, C, D], hide: *answers, say: { back: { text: "restarted, gets nothing", tone: bad } } }
    expect:
      - order: [write, back]
      - state: { node: C, key: k, values: [] }
