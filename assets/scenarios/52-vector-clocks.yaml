# yaml-language-server: $schema=../scenario.schema.json
name: Vector clocks
lesson: 52
summary: How does a vector clock count?
setting: >
  A vector clock has one entry for each node: ⟨A,B,C⟩. Each node keeps its own clock, which starts at ⟨0,0,0⟩.
predict: C's clock is ⟨2,0,1⟩, and it receives a message that carries ⟨1,3,0⟩. What is C's clock then?
choices: ["⟨1,3,1⟩", "⟨2,3,1⟩", "⟨2,3,2⟩", "⟨3,3,2⟩"]
right: "⟨2,3,2⟩"
answer: C takes the maximum of each entry, and then adds 1 to its own.
about: >
  There are three rules. A node adds 1 to its own entry at each of its events, including sends and receives. A message
  carries the clock of its send. A receiver first takes the maximum of each entry. It does not add the two clocks,
  because both may count the same events. So each entry counts one node's events in the causal past, and one event
  happened before another exactly if their clocks differ and no entry of the first is greater.
cluster:
  nodes: [A, B, C]
steps:
  - do: { local: { node: B, text: b } }
    caption: "Tick: at each of its events, a node adds 1 to its own entry."
    look: [b]
    picture: { diagram: { table: { clock: b } } }
  - after: 50ms
    do: { tell: { node: A, to: B, text: m1 } }
    caption: "Send: A ticks, and m1 carries a copy of the new clock."
    look: [send m1]
    until: send m1
    picture: { diagram: { table: { clock: send m1 } } }
    slides:
      - caption: "Merge: B takes the maximum of each entry. Then it ticks, because receiving is an event."
        look: [receive m1]
        until: receive m1
        picture: { diagram: { table: { clock: receive m1 } } }
  - when: { event: { type: receive, name: TELL, text: m1 } }
    do: { tell: { node: A, to: C, text: m2 } }
    caption: A ticks and sends m2. C merges and ticks.
    look: [receive m2]
    until: receive m2
    picture: { diagram: { table: { clock: receive m2 } } }
  - when: { event: { type: receive, name: TELL, text: m2 } }
    do: { tell: { node: B, to: C, text: m3 } }
    caption: B ticks and sends m3. It knows nothing of m2.
    look: [send m3]
    until: send m3
    picture: { diagram: { table: { clock: send m3 } } }
  - when: { event: { type: receive, name: TELL, text: m3 } }
    do: { note: C has both messages. }
    caption: C receives m3. What is its clock now?
    look: [receive m3]
    picture: { diagram: { table: { question: receive m3 } } }
label:
  b: { node: B, name: event, text: b }
  send m1: { type: send, name: TELL, text: m1 }
  receive m1: { type: receive, name: TELL, text: m1 }
  send m2: { type: send, name: TELL, text: m2 }
  receive m2: { type: receive, name: TELL, text: m2 }
  send m3: { type: send, name: TELL, text: m3 }
  receive m3: { type: receive, name: TELL, text: m3 }
expect:
  - stamps:
      b: [0, 1, 0]
      send m1: [1, 0, 0]
      receive m1: [1, 2, 0]
      send m2: [2, 0, 0]
      receive m2: [2, 0, 1]
      send m3: [1, 3, 0]
      receive m3: [2, 3, 2]
  - past: { of: send m3, is: [b, send m1, receive m1] }
  - before: [send m1, send m3]
  - concurrent: [send m2, send m3]
picture:
  diagram: { clocks: vector }
proof:
  look: [receive m3]
  picture: { diagram: { table: { clock: receive m3 }, say: { b: "" } } }
why:
  - caption: Each entry counts one node's events in the causal past, including the event itself.
    look: [b, send m1, receive m1, send m3]
    picture: { diagram: { cone: send m3, say: { send m3: "1 at A, 3 at B, 0 at C" } } }
  - caption: "Compare: no entry of the first clock is greater, so the send of m1 happened before the send of m3."
    look: [send m1, send m3]
    picture: { diagram: { table: { compare: [send m1, send m3] }, concurrent: [send m1, send m3] } }
  - caption: "Compare: each clock has a greater entry, so the sends of m2 and m3 are concurrent."
    look: [send m2, send m3]
    picture: { diagram: { table: { compare: [send m2, send m3] }, concurrent: [send m2, send m3] } }
changes:
  - instead: A sends m2 to C
    what: A sends m2 to B
    set: { steps.3.do.tell.to: B }
    answer: Now B merges the clock of m2 before it sends m3.
    before:
      look: [send m2, send m3]
      picture: { diagram: { table: { compare: [send m2, send m3] } } }
    proof:
      look: [send m2, send m3]
      picture: { diagram: { table: { compare: [send m2, send m3] } } }
    expect:
      - stamps: { send m2: [2, 0, 0], receive m2: [2, 3, 0], send m3: [2, 4, 0], receive m3: [2, 4, 1] }
      - before: [send m2, send m3]
