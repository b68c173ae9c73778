name: The reply before the question
lesson: 2
setting: >
  Three nodes chat. A asks everybody “Lunch at noon?”, and B replies to everybody “Yes!”. The copy of the question
  for C is stuck on a slow link. Then the same again over dinner, with causal delivery.
predict: >
  The question takes a second to C, the reply a millisecond. What does C show first? And what would C have to know
  in order to do better?
answer: >
  C shows the reply first. To do better it has to know what the author of the reply had seen.
about: >
  A asks a question of everybody, and B replies to everybody. The copy of the question for C is stuck on a slow
  link, the reply is not. First the broadcasts are delivered as they arrive, and C shows an answer to
  nothing. Then the same again with causal delivery: the reply carries what its author had seen, so C knows that
  something is missing, and holds it back until the question is there.
cluster:
  nodes: [A, B, C]
steps:
  - do:
      - rule: { do: hold, message: BROADCAST, from: A, to: C, name: slow link }
      - broadcast: { node: A, text: Lunch at noon? }
  - when: { event: { node: B, name: delivered, text: Lunch at noon? } }
    do: { broadcast: { node: B, text: Yes! } }
  - when: { event: { node: C, name: delivered, text: Yes! } }
    do: { end-rule: slow link }
  - when: { event: { node: C, name: delivered, text: Lunch at noon? } }
    do:
      - note: The same once more, with causal delivery.
      - rule: { do: hold, message: BROADCAST, from: A, to: C, name: slow link }
      - broadcast: { node: A, text: Dinner at eight?, order: causal }
  - when: { event: { node: B, name: delivered, text: Dinner at eight? } }
    do: { broadcast: { node: B, text: With pleasure!, order: causal } }
  - when: { event: { node: C, name: held, text: With pleasure! } }
    do: { end-rule: slow link }
  - when: { event: { node: C, name: delivered, text: With pleasure! } }
    do: { note: The reply waited for its question. }
label:
  question: { node: A, name: broadcast, text: Lunch at noon? }
  reply: { node: B, name: broadcast, text: Yes! }
  C receives the question: { node: C, type: receive, name: BROADCAST, text: Lunch at noon? }
  C receives the reply: { node: C, type: receive, name: BROADCAST, text: Yes! }
  C shows the question: { node: C, name: delivered, text: Lunch at noon? }
  C shows the reply: { node: C, name: delivered, text: Yes! }
  second question: { node: A, name: broadcast, text: Dinner at eight? }
  second reply: { node: B, name: broadcast, text: With pleasure! }
  C receives the second question: { node: C, type: receive, name: BROADCAST, text: Dinner at eight? }
  C receives the second reply: { node: C, type: receive, name: BROADCAST, text: With pleasure! }
  C shows the second question: { node: C, name: delivered, text: Dinner at eight? }
  C shows the second reply: { node: C, name: delivered, text: With pleasure! }
expect:
  - before: [question, reply]
  - order: [C receives the reply, C receives the question]
  - order: [C shows the reply, C shows the question]
  - delivery-violations: { of: causal, order: unordered, count: 1 }
  - before: [second question, second reply]
  - order: [C receives the second reply, C receives the second question]
  - held: { node: C, count: 1 }
  - order: [C shows the second question, C shows the second reply]
  - delivery-violations: { of: causal, order: causal, count: 0 }
