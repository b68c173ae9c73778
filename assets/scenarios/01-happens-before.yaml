# yaml-language-server: $schema=../scenario.schema.json
name: Happened-before
lesson: 1
summary: Is “earlier” the same as “happened before”?
setting: >
  Three nodes work side by side. A node knows only its own events, and what messages tell it.
predict: C does e, and sends nothing. Later, B sends a message to C. Did e happen before that send?
choices: ["Yes, e was earlier", "No, the send happened before e", Neither happened before the other]
right: Neither happened before the other
answer: No chain of messages leads from e to B's send, or back. So the two are concurrent.
about: >
  Follow the lanes and arrows forwards: an event may have influenced whatever you can reach from it. It cannot have
  influenced anything else, whatever the wall clocks say. A vector clock is the smallest timestamp that
  tells the two cases apart.
cluster:
  nodes: [A, B, C]
steps:
  - do: { local: { node: C, text: e } }
    caption: C does e, and tells nobody.
    look: [e]
  - after: 50ms
    do: { local: { node: A, text: a } }
  - do:
      - tell: { node: A, to: B, text: m1 }
      - local: { node: A, text: g }
    caption: A does a, sends m1 to B, and does g.
    look: [a, c]
  - when: { event: { node: B, type: receive, name: TELL, text: m1 } }
    do: { tell: { node: B, to: C, text: m2 } }
    caption: B sends m2 to C.
    look: [d]
  - when: { event: { node: C, type: receive, name: TELL, text: m2 } }
    do: { note: Now compare e with the sending of m2. }
label:
  a: { node: A, name: event, text: a }
  b: { node: A, type: send, name: TELL, text: m1 }
  c: { node: B, type: receive, name: TELL, text: m1 }
  d: { node: B, type: send, name: TELL, text: m2 }
  e: { node: C, name: event, text: e }
  f: { node: C, type: receive, name: TELL, text: m2 }
  g: { node: A, name: event, text: g }
expect:
  - stamps:
      a: [1, 0, 0]
      b: [2, 0, 0]
      c: [2, 1, 0]
      d: [2, 2, 0]
      e: [0, 0, 1]
      f: [2, 2, 2]
      g: [3, 0, 0]
  - before: [a, b, c, d, f]
  - concurrent: [d, e]
  - past: { of: f, is: [a, b, c, d, e] }
proof:
  look: [e, d]
  picture:
    diagram:
      cone: d
      concurrent: [e, d]
      say:
        d: send
        e: { note: "earlier, but no message tells B" }
why:
  - caption: The causal past of B's send is all that B can know by then. Event a is in it, through m1.
    look: [a, d]
    picture: { diagram: { cone: d, concurrent: [a, d], say: { d: send } } }
  - caption: "Vector clocks show it too: e has the greater entry for C, and B's send has greater entries for A and B."
    look: [e, d]
    picture: { diagram: { clocks: vector } }
changes:
  - instead: C tells nobody of e
    what: "C sends B a message after e"
    set:
      steps.1.do: [{ local: { node: C, text: e } }, { tell: { node: C, to: B, text: m0 } }]
    answer: One message is enough. Now e happened before B's send.
    before:
      look: [e, d]
      picture: { diagram: { concurrent: [e, d], say: { d: send } } }
    proof:
      look: [e, d]
      picture: { diagram: { concurrent: [e, d], say: { d: send } } }
    expect:
      - before: [e, d]
