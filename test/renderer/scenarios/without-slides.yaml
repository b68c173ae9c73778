name: Without slides
lesson: 90
setting: >
  Three nodes, A, B and C. A sends a message m1 to B, and then B sends m2 to C. Each of them also does something
  by itself: C does e before anything reaches it, A does a at first and g at the end.
predict: >
  Everybody in this room saw that C did e before B sent m2. Did e happen before that? And did A's g happen before
  C received m2?
answer: >
  Neither. No chain of messages leads from e to the sending of m2, or from g to C: both pairs are concurrent.
about: >
  Follow the arrows: whatever you can reach from an event without ever going backwards, that event may have
  influenced. Everything else it cannot have influenced, whatever any clock on any wall says. A vector clock is
  the shortest stamp that keeps this apart.
cluster:
  nodes: [A, B, C]
steps:
  - do: { local: { node: C, text: e } }
  - do: { local: { node: A, text: a } }
  - do: { tell: { node: A, to: B, text: m1 } }
  - when: { event: { node: B, type: receive, name: TELL, text: m1 } }
    do:
      - local: { node: A, text: g }
      - tell: { node: B, to: C, text: m2 }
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
