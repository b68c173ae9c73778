# yaml-language-server: $schema=../scenario.schema.json
name: The last message
lesson: 43
summary: Two generals try to agree, and a message can be lost.
setting: >
  Two generals must both attack, or neither. A proposes the attack, B confirms that, and A confirms the confirmation.
  Each attacks only when it has got every message that it expects.
predict: The first two messages arrive, and the third is lost. Who attacks?
choices: [Both, Only A, Only B, Neither]
right: Only A
answer: A attacks alone. It cannot know that its last message was lost.
about: >
  The problem is from Akkoyunlu, Ekanadham and Huber (1975), and Gray (1978) told it with generals. No protocol solves
  it. Suppose that one does, and take a run in which both attack, with as few messages delivered as possible. Lose the
  last of them. Its sender sees no difference, and still attacks. So the receiver must attack too, and a run with fewer
  messages would have done. With no message at all, B would have to attack without having heard of the plan. Sending
  again makes a failure less likely, but never impossible before a fixed time. So real protocols wait without a
  deadline, as two-phase commit does (lesson 35), or accept the risk. The code is the algorithm two-generals.
cluster:
  kind: two-generals
  nodes: [A, B]
  settings: { links: lossy }
rarePaths: false
steps:
  - do: { rule: { do: drop, from: A, nth: 2 } }
  - do: { act: { node: A, action: propose } }
    caption: A proposes the attack. B says yes, and waits for a confirmation.
    look: [B confirms]
    until: B confirms
  - when: { event: { name: label, text: attacks } }
    after: 500ms
    do: { note: No more messages come. }
    caption: A gets the yes, confirms it, and attacks. The confirmation is lost.
    look: [third]
    picture: { diagram: { say: { third: { text: "3: lost", on: message, tone: bad } } } }
label:
  first: { node: A, type: send, name: ATTACK }
  B confirms: { node: B, type: receive, name: ATTACK }
  second: { node: B, type: send, name: ATTACK }
  A attacks: { node: A, name: label, text: attacks }
  third: { node: A, type: send, name: ATTACK, nth: 2 }
  lost: { type: lost, name: ATTACK }
expect:
  - order: [first, second, A attacks, third, lost]
  - event: { node: B, name: label, text: attacks, count: 0 }
  - at-end: { name: both or neither, is: false }
picture:
  diagram:
    colours: { waits: orange, attacks: green }
    words: { ATTACK: "message {number}", action: "" }
    say:
      first: { text: "1: attack?", on: message }
      second: { text: "2: yes", on: message }
proof:
  look: [third]
  picture:
    diagram:
      say:
        B confirms: needs message 3
        A attacks: { text: attacks alone, note: cannot see the loss }
        third: { text: "3: “got it” is lost", on: message, tone: bad }
why:
  - caption: Nobody confirms the last message. Its sender must decide without knowing whether it arrives.
    look: [third]
    picture:
      diagram:
        say: { A attacks: expects no answer, third: &lost { text: "3: lost", on: message, tone: bad } }
changes:
  - instead: "The last message is lost: A attacks alone"
    what: "The last message arrives: both attack"
    set: { steps.1.do: { note: No message is lost. } }
    answer: A sees the same in both runs, so it must do the same.
    label:
      B attacks: { node: B, name: label, text: attacks }
    before:
      look: [third]
      picture: { diagram: { say: { A attacks: sees the same, third: *lost } } }
    proof:
      look: [third]
      picture: { diagram: { say: { A attacks: sees the same, third: { text: "3: got it", on: message } } } }
    expect:
      - order: [A attacks, third, B attacks]
      - at-end: both or neither
  - instead: "The third message is the last: A attacks alone"
    what: "B must confirm the third message: B never gets it, and nobody attacks"
    set: { cluster.settings.options: { messages: 4 }, steps.3.when.event: { type: lost } }
    answer: With a fourth message, this loss does no harm. But now the fourth is the last, and B has the risk.
    label:
      A confirms: { node: A, type: receive, name: ATTACK }
    before:
      look: [third]
      picture: { diagram: { say: { A attacks: expects no answer, third: *lost } } }
    proof:
      look: [third]
      picture: { diagram: { say: { A confirms: needs message 4, third: *lost } } }
    expect:
      - order: [A confirms, third, lost]
      - event: { name: label, text: attacks, count: 0 }
      - at-end: both or neither
