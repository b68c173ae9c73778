# yaml-language-server: $schema=../scenario.schema.json
name: Power cut
lesson: 23
summary: All three replicas are in one room, and the power fails.
setting: >
  Three nodes stand in one room. To be fast, they hand each write to the operating system, and acknowledge it at once.
predict: All three acknowledge a write, and at once the power fails. How many still have it?
choices: [All three, One or two, None]
right: None
answer: The acknowledged write is gone, because all three replicas had it only in memory.
about: >
  The nodes do not wait until a write is on the disk. The operating system keeps it in its memory, and writes it out
  some seconds later. That memory outlives a killed process, but not a power cut. Replicas protect against failures that
  are independent, and this one hits all three at once. The nodes' clocks are lost too: they begin at 1 again, and the
  timeline marks each event whose number was used before. The cure costs a flush for each write, or for each batch of
  writes (group commit).
cluster:
  nodes: [A, B, C]
  n: 3
  r: 3
  w: 3
  storage: { sync: off }
steps:
  - do: { put: { node: A, key: cart, value: milk, as: write } }
    caption: A client writes milk, and all three nodes acknowledge it.
    look: [acknowledged]
  - do:
      - disk: { node: A, tear: true }
      - disk: { node: B, tear: true }
      - disk: { node: C, tear: true }
  - do: [{ kill: A }, { kill: B }, { kill: C }]
    caption: The power of the room fails.
    look: [dark]
  - do: [{ restart: A }, { restart: B }, { restart: C }]
  - when: { settled: true }
    do: { get: { node: A, key: cart, client: reader, as: read } }
    caption: The nodes start again. A client reads, and gets nothing.
    look: [answered]
    until: answered
label:
  copied: { node: C, name: stored, key: cart }
  acknowledged: { node: A, name: reply, op: put }
  dark: { name: exited, detail: { node: C } }
  answered: { node: A, name: reply, op: get }
expect:
  - order: [copied, acknowledged, dark, answered]
  - operations: { as: write, outcome: ok, count: 1 }
  - operations: { as: read, outcome: ok, values: [], count: 1 }
  - lost-writes: { count: 1 }
picture:
  disks: { say: { answered: { tone: bad } } }
proof:
  asked: [acknowledged, answered]
  look: [copied, dark, answered]
  until: answered
  picture: &cause
    disks:
      say:
        copied: { text: not flushed, note: the disks stay empty }
        dark: { note: all memory is lost, tone: bad }
why:
  - caption: An acknowledgement without a flush only says that the write is in memory.
    look: [copied, acknowledged]
    picture: *cause
  - caption: Three replicas help when nodes fail one by one. This power cut hits all three at once.
    look: [dark]
    picture: *cause
changes:
  - instead: Acknowledge at once
    what: Flush first, then acknowledge
    set: { cluster.storage.sync: commit }
    answer: With a flush before each acknowledgement, the write survives the power cut.
    before: &lost
      look: [dark, answered]
    proof: &kept
      look: [dark, answered]
      until: answered
      picture: { disks: { say: { answered: { tone: good } } } }
    expect: &survives
      - order: [acknowledged, dark, answered]
      - operations: { as: read, outcome: ok, values: [milk], count: 1 }
      - lost-writes: { count: 0 }
  - instead: "The power fails: what was not flushed is lost"
    what: "Only the processes are killed: the kernel still writes its cache to disk"
    set: { steps.2.do: { note: The power stays on. } }
    answer: The operating system outlives a killed process, and still writes the data to the disk.
    before: *lost
    proof: *kept
    expect: *survives
