# yaml-language-server: $schema=../scenario.schema.json
name: Unique numbers and a crash
lesson: 18
summary: A node hands out unique numbers, and crashes.
setting: >
  A must never hand out the same number twice. A number is the name of A and a counter, which is in memory only.
predict: A has given out A:1, A:2 and A:3 when it is killed. Which number is next after its restart?
choices: ["A:1", "A:4", None until it has asked other nodes]
right: "A:1"
answer: A gives out A:1 a second time, because the counter was lost in the crash.
about: >
  Every message was sent correctly, and no line of code is wrong. But an algorithm that is correct for nodes that stop
  for ever (crash-stop) can fail when they come back (crash-recovery). What a node has promised must be on its disk
  before it responds. The same holds for vector clocks, terms and votes.
cluster:
  nodes: [A, B, C]
  clocks: memory
steps:
  - do: { mint: { node: A, client: before } }
    repeat: { times: 3 }
    caption: A gives out three numbers.
  - do:
      - kill: A
      - restart: A
    caption: A is killed, and is started again.
    until: starts again
  - do: { mint: { node: A, client: after } }
    repeat: { times: 3 }
    caption: A client asks for the next number, and gets A:1.
    look: [first again]
    until: first again
label:
  first: { node: A, name: minted }
  second: { node: A, name: minted, nth: 2 }
  third: { node: A, name: minted, nth: 3 }
  killed: { action: kill, node: A }
  starts again: { node: A, name: start, nth: 2 }
  first again: { node: A, name: minted, nth: 4 }
expect:
  - operations: { f: mint, outcome: ok, count: 6 }
  - order: [first, killed, starts again, first again]
  - event: { node: A, name: minted, detail: { id: "A:1" }, count: 2 }
  - unique-ids: false
picture:
  diagram:
    lanes: [A]
    say:
      second: "{id}"
      third: "{id}"
      starts again: restarts
proof:
  look: [first, first again]
  until: first again
  picture:
    diagram:
      say:
        starts again: { text: restarts at 0, note: its counter was in memory }
        first again: { note: a second time, tone: bad }
why:
  - caption: After the restart, A knows nothing of its past. What a node has promised belongs on its disk.
    look: [starts again]
    picture: { diagram: { say: { starts again: restarts at 0 } } }
changes:
  - instead: The counter is in memory
    what: The counter is on disk
    set: { cluster.clocks: durable }
    answer: A saves its counter before it responds, so it goes on where it was.
    proof:
      look: [first, first again]
      until: first again
      picture: { diagram: { say: { starts again: restarts from its disk, first again: { tone: good } } } }
    expect:
      - order: [first, starts again, first again]
      - unique-ids: true
