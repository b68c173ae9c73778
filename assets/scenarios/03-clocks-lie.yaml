# yaml-language-server: $schema=../scenario.schema.json
name: Sorting by wall clocks
lesson: 3
summary: Can timestamps put a chat in order?
setting: >
  Two nodes chat, and no link is slow. Each stamps its messages with its own wall clock. The clock of B is five
  seconds behind.
predict: A asks, and B replies at once. Sorted by their timestamps, which message comes first?
choices: [The reply, The question, They have the same timestamp]
right: The reply
answer: The reply has the earlier timestamp, because B's clock is behind.
about: >
  A list that is sorted by time can show an effect before its cause, whenever the clock skew is greater than the latency
  of a message. Logical clocks are not fooled, because they do not use physical time: they count events, and every
  message carries the count along.
cluster:
  nodes: [A, B]
steps:
  - do:
      - clock: { node: B, offset: -5s }
      - broadcast: { node: A, text: Lunch at noon? }
    caption: A asks, and stamps the question with its clock.
    look: [question]
  - when: { event: { node: B, name: delivered, text: Lunch at noon? } }
    do: { broadcast: { node: B, text: Yes! } }
    caption: B replies, and stamps the reply with its own clock.
    look: [reply]
  - when: { event: { node: A, name: delivered, text: Yes! } }
    do: { note: Now sort the messages by time. }
label:
  question: { node: A, name: broadcast, text: Lunch at noon? }
  B reads: { node: B, name: delivered, text: Lunch at noon? }
  reply: { node: B, name: broadcast, text: Yes! }
  A reads: { node: A, name: delivered, text: Yes! }
expect:
  - before: [question, reply]
  - earlier-by-wall-clock: [reply, question]
  - sorted-by: { clock: wall, reversals: { at-least: 1 } }
  - sorted-by: { clock: lamport, reversals: { count: 0 } }
  - sorted-by: { clock: vector, reversals: { count: 0 } }
picture:
  diagram:
    say:
      question: { text: question, note: "stamp {wall}" }
      B reads: ""
      reply: { text: reply, note: "stamp {wall}" }
      A reads: ""
proof:
  look: [question, reply]
  picture: { diagram: { say: { reply: { text: "reply: sorted first", note: "stamp {wall}", tone: bad } } } }
why:
  - caption: Lamport's clock travels with each message, so an effect always has the larger number.
    look: [question, reply]
    picture: { diagram: { clocks: lamport, say: { question: question, reply: reply } } }
changes:
  - instead: The clock of B is behind
    what: The clock of B is ahead
    set: { steps.1.do.1.clock.offset: 5s }
    answer: Now the order is right, but by luck. The clocks differ as much as before.
    proof:
      look: [question, reply]
      picture:
        { diagram: { say: { reply: { text: "reply: sorted second", note: "stamp {wall}", tone: good } } } }
    expect:
      - earlier-by-wall-clock: [question, reply]
