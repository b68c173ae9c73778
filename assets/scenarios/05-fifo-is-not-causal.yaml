# yaml-language-server: $schema=../scenario.schema.json
name: FIFO delivery
lesson: 5
summary: Every sender's messages stay in order. Is that enough?
setting: >
  A posts twice, and B comments. Delivery is FIFO: the messages of one sender are shown in their order. The link from
  A to C is slow.
predict: In which order can C show the thread?
choices:
  [Only in the order in which it was written, The second post may come first, The comment may come first]
right: The comment may come first
answer: The posts of A stay in order, but the comment of B overtakes both.
about: >
  FIFO delivery keeps what A said in A's order, and what B said in B's. It keeps its promise, and still C reads the
  comment before the posts. Causal delivery also keeps the order between senders, and makes the comment wait.
cluster:
  nodes: [A, B, C]
steps:
  - do:
      - rule: { do: hold, message: BROADCAST, from: A, to: C, name: slow link }
      - broadcast: { node: A, text: Lost my cat, order: fifo }
      - broadcast: { node: A, text: Found it, order: fifo }
    caption: A posts twice. B gets both posts, but the messages to C are slow.
    look: [first post, second post]
  - when: { event: { node: B, name: delivered, text: Found it } }
    do: { broadcast: { node: B, text: Great!, order: fifo } }
    caption: B comments on the second post.
    look: [comment]
    until: comment
  - when: { event: { node: C, type: receive, name: BROADCAST, text: Great! } }
    do: { end-rule: slow link }
    caption: The comment reaches C, and C shows it.
    look: [C shows the comment]
    until: C shows the comment
  - when: { event: { node: C, name: delivered, text: Found it } }
    do: { note: C has the whole thread. }
    caption: Then the posts reach C.
    look: [C shows the first, C shows the second]
label:
  first post: { node: A, name: broadcast, text: Lost my cat }
  second post: { node: A, name: broadcast, text: Found it }
  slow copy: { node: A, type: send, name: BROADCAST, peer: C, text: Found it }
  B reads the first: { node: B, name: delivered, text: Lost my cat }
  B reads the second: { node: B, name: delivered, text: Found it }
  comment: { node: B, name: broadcast, text: Great! }
  A reads the comment: { node: A, name: delivered, text: Great! }
  C shows the first: { node: C, name: delivered, text: Lost my cat }
  C shows the second: { node: C, name: delivered, text: Found it }
  C shows the comment: { node: C, name: delivered, text: Great! }
expect:
  - delivery-violations: { of: fifo, count: 0 }
  - before: [second post, comment]
  - order: [C shows the comment, C shows the first, C shows the second]
  - delivery-violations: { of: causal, at-least: 1 }
picture:
  diagram:
    lanes: [B, A, C]
    words: { BROADCAST: "", held: held back, Lost my cat: post 1, Found it: post 2, Great!: comment }
    say:
      slow copy: { text: slow link, on: message }
      B reads the first: ""
      B reads the second: ""
      A reads the comment: ""
      C shows the comment: { text: comment, note: shown first, tone: bad }
proof:
  look: [C shows the comment]
  picture: { diagram: { say: { comment: comment on post 2 } } }
why:
  - caption: "FIFO keeps its promise: post 1 comes before post 2. It promises no order between two senders."
    look: [C shows the first, C shows the second]
changes:
  - instead: "FIFO delivery: keeps the order of each sender only"
    what: "Causal delivery: waits for all that the sender had seen"
    set:
      steps.1.do.2.broadcast.order: causal
      steps.1.do.3.broadcast.order: causal
      steps.2.do.broadcast.order: causal
    answer: The comment waits for the posts that B had seen.
    label:
      held: { node: C, name: held, text: Great! }
    before:
      look: [C shows the comment]
      picture: { diagram: { say: { C shows the comment: { text: comment, tone: bad } } } }
    proof:
      look: [held, C shows the second]
      picture:
        diagram: { say: { C shows the second: { text: post 2, note: then comment, tone: good } } }
    expect:
      - order: [held, C shows the first, C shows the second, C shows the comment]
      - delivery-violations: { of: causal, count: 0 }
