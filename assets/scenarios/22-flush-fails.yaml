# yaml-language-server: $schema=../scenario.schema.json
name: A flush fails
lesson: 22
summary: A disk reports one error, and works again afterwards.
setting: >
  A write needs two of three nodes. A node flushes a write to its disk (fsync) before it acknowledges it. On C, one
  flush will fail.
predict: The flush has failed, and a second one would report success. What should C do?
choices: [Flush again and acknowledge, Stop without acknowledging, Acknowledge from its memory]
right: Stop without acknowledging
answer: "C stops and acknowledges nothing: it cannot know what is on its disk."
about: >
  After a failed flush, the operating system may drop the data and mark it as written. A second flush then has nothing
  to do, and reports success for data that is not on the disk. PostgreSQL could lose data in this way until 2019. So C
  never tries again. It acknowledges nothing more, reports the error and ends. When it is started again, it reads what
  its disk really has, and gets the rest from the others.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
steps:
  - do:
      - disk: { node: C, fail: { operation: sync } }
      # So that B comes first.
      - rule: { do: delay, by: 300ms, message: REPLICATE, to: C }
  - do: { put: { node: A, key: cart, value: milk, as: write } }
    background: true
    caption: A client writes milk. A flushes it to its disk.
    look: [write]
    until: write
  - when: { event: { name: exited, detail: { node: C } } }
    do: { note: C has ended. }
    caption: B flushes the write to its disk, and only then acknowledges it. That makes two of three.
    look: [answered]
    until: answered
    slides:
      - caption: The write reaches C later. The flush fails, and C stops.
        look: [stops]
        until: stops
  - when: { idle: true }
    do: { note: The client has its answer. }
label:
  breaks: { action: disk, node: C }
  write: { node: A, name: request, op: put }
  stops: { name: exited, detail: { node: C, expected: false } }
  answered: { node: A, name: reply, op: put }
expect:
  - order: [breaks, write, stops]
  - event: { type: receive, name: REPLICATE_ACK, peer: C, count: 0 }
  - operations: { as: write, outcome: ok, count: 1 }
  - no-lost-writes: true
picture:
  disks: { say: { stops: { tone: bad } } }
proof:
  look: [stops]
  picture: &cause
    disks:
      say:
        stops:
          text: "flush fails: C stops without acknowledging"
          note: a second flush could succeed and write nothing
          tone: bad
why:
  - caption: When a flush fails, the operating system may drop the data. Then a second flush has nothing to write.
    look: [stops]
    picture: *cause
  - caption: The write is safe without C, because A and B have it on their disks.
    look: [answered]
    picture: { disks: { say: { answered: { tone: good } } } }
changes:
  - instead: A write needs two nodes
    what: A write needs all three
    set: { cluster.w: 3 }
    answer: Now the write needs C. The client gets an error, and no false promise.
    before:
      look: [answered]
      picture: { disks: { say: { answered: { tone: good } } } }
    proof:
      look: [answered]
      picture: { disks: { say: { answered: { tone: bad } } } }
    expect:
      - order: [breaks, write, stops]
      - operations: { as: write, error: quorum_not_met, count: 1 }
