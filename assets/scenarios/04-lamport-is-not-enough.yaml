# yaml-language-server: $schema=../scenario.schema.json
name: Lamport clocks
lesson: 4
summary: What does a smaller Lamport number tell you?
setting: >
  Two nodes number their events with Lamport clocks. A cause always has a smaller number than its effect.
predict: Event a has L = 1, and event b has L = 2. Did a happen before b?
choices: ["Yes, its number is smaller", The numbers cannot tell, "No, b happened before a"]
right: The numbers cannot tell
answer: Event a has the smaller number, and yet the two are concurrent.
about: >
  If a happened before b, then L(a) < L(b). The converse does not hold: a number can be smaller just because its node
  has done less. A vector clock keeps one number for each node, so it can also say that two events are concurrent.
cluster:
  nodes: [A, B]
steps:
  - do: { local: { node: A, text: a } }
    caption: A does a, its first event. So a has L = 1.
    look: [a]
  - after: 20ms
    do: { local: { node: B, text: x } }
  - after: 20ms
    do: { local: { node: B, text: b } }
    caption: B does x, and then b. So b has L = 2.
    look: [b]
label:
  a: { node: A, name: event, text: a, detail: { lamport: 1 } }
  b: { node: B, name: event, text: b, detail: { lamport: 2 } }
expect:
  - concurrent: [a, b]
  - stamps:
      a: [1, 0]
      b: [0, 2]
  - lamport-without-cause: { count: 1 }
picture:
  diagram: { clocks: lamport }
proof:
  look: [a, b]
  picture:
    diagram:
      concurrent: [a, b]
      say:
        a: { note: smaller number }
        b: { note: "larger, but no message from A" }
why:
  - caption: "Vector clocks can tell: a has the greater entry for A, and b has the greater entry for B."
    look: [a, b]
    picture: { diagram: { clocks: vector, concurrent: [a, b] } }
changes:
  - instead: "No message is sent: L(a) < L(b), but a and b are concurrent"
    what: "A sends a message to B: L(a) < L(b), and a happened before b"
    set:
      steps.2.do: [{ local: { node: B, text: x } }, { tell: { node: A, to: B, text: m } }]
    answer: L(a) < L(b) in both runs. Only in the second did a happen before b.
    label:
      b: { node: B, name: event, text: b }
    before:
      look: [a, b]
      picture: { diagram: { concurrent: [a, b] } }
    proof:
      look: [a, b]
      picture: { diagram: { concurrent: [a, b] } }
    expect:
      - before: [a, b]
