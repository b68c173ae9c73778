# yaml-language-server: $schema=../scenario.schema.json
name: The order of delivery
lesson: 2
summary: Three nodes chat, and one link is slow.
setting: >
  Three nodes chat, and each shows a message as soon as it arrives. The link from A to C is slow.
predict: A asks everybody a question, and B replies. What does C show first?
choices: [The question, The reply, Nothing until it has both]
right: The reply
answer: C shows the reply first, because the reply overtakes the question.
about: >
  The network keeps no order between the messages of different senders. To do better, C has to know what the author
  of the reply had seen. With causal delivery the reply carries that as a vector clock. So C knows that something is
  missing, and holds the reply back until the question is there.
cluster:
  nodes: [A, B, C]
steps:
  - do:
      - rule: { do: hold, message: BROADCAST, from: A, to: C, name: slow link }
      - broadcast: { node: A, text: Lunch at noon? }
    caption: A asks everybody. B gets the question, but the message to C is slow.
    look: [question]
  - when: { event: { node: B, name: delivered, text: Lunch at noon? } }
    do: { broadcast: { node: B, text: Yes! } }
    caption: B replies to everybody.
    look: [reply]
    until: reply
  - when: { event: { node: C, type: receive, name: BROADCAST, text: Yes! } }
    do: { end-rule: slow link }
    caption: The reply reaches C, and C shows it.
    look: [C shows the reply]
    until: C shows the reply
  - when: { event: { node: C, name: delivered, text: Lunch at noon? } }
    do: { note: C has both messages. }
    caption: Then the question reaches C.
    look: [C shows the question]
label:
  question: { node: A, name: broadcast, text: Lunch at noon? }
  reply: { node: B, name: broadcast, text: Yes! }
  B shows the question: { node: B, name: delivered, text: Lunch at noon? }
  A shows the reply: { node: A, name: delivered, text: Yes! }
  C shows the question: { node: C, name: delivered, text: Lunch at noon? }
  C shows the reply: { node: C, name: delivered, text: Yes! }
expect:
  - before: [question, reply]
  - order: [C shows the reply, C shows the question]
  - delivery-violations: { of: causal, count: 1 }
picture:
  diagram:
    say:
      question: asks “{text}”
      reply: replies “{text}”
      B shows the question: ""
      A shows the reply: ""
      C shows the reply: { text: "“{text}”", note: shown first, tone: bad }
      C shows the question: { text: the question, note: shown second }
proof:
  look: [C shows the reply, C shows the question]
why:
  - caption: The question happened before the reply. But nothing in the reply tells C so.
    look: [question, reply]
    picture: { diagram: { concurrent: [question, reply] } }
changes:
  - instead: Delivery on arrival
    what: Causal delivery
    set: { steps.1.do.2.broadcast.order: causal, steps.2.do.broadcast.order: causal }
    answer: The reply's vector makes C wait for the question.
    label:
      held: { node: C, name: held, text: Yes! }
    before:
      look: [C shows the reply]
      picture:
        diagram:
          table: { decision: C shows the reply }
          say:
            C shows the reply: { text: "“{text}”", tone: bad }
            C shows the question: the question
    proof:
      look: [held, C shows the question]
      picture:
        diagram:
          table: { decision: held, rows: [C delivered, reply needs] }
          say:
            held: waits
            C shows the question: { text: shows both, tone: good }
    expect:
      - order: [held, C shows the question, C shows the reply]
      - delivery-violations: { of: causal, count: 0 }
