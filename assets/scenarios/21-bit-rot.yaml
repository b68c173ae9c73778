# yaml-language-server: $schema=../scenario.schema.json
name: Bit rot
lesson: 21
summary: A stored value changes on a disk, all by itself.
setting: >
  Three nodes have the value “milk” on their disks, with a checksum. While C is off, one bit flips on its disk.
predict: C starts again. A moment later, a client reads from C alone. What does it get?
choices: [The right value, The damaged value, Nothing]
right: The right value
answer: "The client gets milk: C finds the damage by a checksum, and fetches the value again."
about: >
  Bits flip on old disks. No program has run, and every file has the right size. But each record has a checksum, so C
  finds the damage when it starts, and never serves a wrong byte. It holds all its data back, because the damaged record
  might have been a deletion. Then it resyncs from A and B. Until that is done, C serves no read and coordinates no
  write. With "recovery: strict", C refuses to start. With "salvage", it stores no writes until it has asked them.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  # On this ring, C is the first owner of the key.
  virtualNodes: 1
  replication: { readRepair: off, antiEntropyInterval: 0 }
steps:
  - do:
      - put: { node: C, key: cart, value: milk }
      # Damage in the last record of a log would look like a write that was interrupted.
      - local: { node: C, text: later work }
      - kill: C
  - do: { disk: { node: C, rot: 1 } }
    caption: C is off, and one bit flips on its disk. Nothing reports an error.
    look: [rots]
  - do: { restart: C }
    caption: C starts and reads its log. The checksum of one record is wrong, so C drops that record.
    look: [discards]
    until: discards
    slides:
      - caption: C asks for its data again, and another replica sends the value.
        look: [refilled]
        until: refilled
  - when: { settled: true }
    within: 30s
    do: { get: { node: C, key: cart, client: reader, as: read } }
    caption: A client reads from C alone, and gets milk.
    look: [answered]
label:
  rots: { action: disk, node: C }
  discards: { node: C, name: start, detail: { keys: 0, clock: restored } }
  refilled: { node: C, name: handover }
  answered: { node: C, name: reply, op: get }
expect:
  - order: [rots, discards, refilled, answered]
  - operations: { as: read, outcome: ok, values: [milk], count: 1 }
  - converged: true
picture:
  disks:
    memory: false
    say:
      rots: { tone: bad, note: C is off }
      discards: { text: wrong checksum, note: C drops it, tone: bad }
      refilled: { text: intact value, note: "from {from}", tone: good }
      answered: { tone: good }
proof:
  asked: [answered]
  look: [discards, refilled, answered]
  until: answered
why:
  - caption: A checksum shows that a record has changed. But it cannot tell what the record was.
    look: [rots, discards]
    until: discards
  - caption: Only another replica can bring the value back.
    look: [refilled]
changes:
  - instead: C resyncs from other replicas
    what: C is the only replica
    set: { cluster.n: 1 }
    answer: The checksum alone prevents a wrong value, but it does not bring milk back.
    before:
      look: [answered]
      picture:
        {
          disks: { say: { rots: { tone: bad }, discards: { text: wrong checksum }, refilled: { text: "" } } },
        }
    proof:
      look: [answered]
      until: answered
      picture:
        {
          disks:
            { say: { rots: { tone: bad }, discards: { text: wrong checksum }, answered: { tone: bad } } },
        }
    expect:
      - order: [rots, discards, answered]
      - operations: { as: read, outcome: ok, values: [], count: 1 }
