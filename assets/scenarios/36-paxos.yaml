# yaml-language-server: $schema=../scenario.schema.json
name: "Paxos: a second proposer"
lesson: 36
summary: Paxos, with two proposers one after the other.
setting: >
  Three nodes must choose one value. A proposer asks a majority to promise for its ballot, and then to accept a
  value. It is one of that majority itself, without an arrow. A and C cannot reach each other, but both reach B.
predict: A and B accept milk. C does not know that, and wants eggs, with a higher ballot. Which value does C choose?
choices: ["Milk, which B has accepted", "Eggs, which has the higher ballot", "None, because B refuses"]
right: Milk, which B has accepted
answer: C chooses milk. A proposer must adopt the reported value with the highest ballot.
about: >
  This is Paxos for one value, from Lamport's "The Part-Time Parliament" (1998) and "Paxos Made Simple" (2001). A value
  is chosen as soon as a majority has accepted it in one ballot, even if nobody knows that yet. An acceptor that
  promises a ballot refuses all lower ones from then on, and reports the last proposal that it has accepted. The
  proposer must take the reported value with the highest ballot, and may use its own only if none is reported. Any two
  majorities share an acceptor, so all later ballots carry the chosen value. Each node here is also an acceptor: its
  messages to itself are not drawn, and A's message that milk is chosen is lost. The code is the algorithm paxos.
cluster:
  kind: paxos
  nodes: [A, B, C]
  settings: { options: { timeout: 5000 } }
rarePaths: false
steps:
  - do:
      - rule: { do: drop, from: A, to: C }
      - rule: { do: drop, from: C, to: A }
      - rule: { do: drop, message: CHOSEN }
      - rule: { do: delay, from: B, by: 50ms }
  - do: { act: { node: A, action: propose, value: milk } }
    caption: A wants milk, and prepares ballot 1. B promises, and has accepted nothing yet.
    look: [promise 1]
    until: A asks
    picture: { diagram: { say: { promise 1: { text: promise, on: message } } } }
  - when: { event: { node: A, name: output } }
    do: { kill: B }
    caption: A accepts milk itself, and B accepts it too. They are a majority, so milk is chosen.
    look: [A chooses]
    until: A chooses
  - do: { restart: B }
  - after: 200ms
    do: { act: { node: C, action: propose, value: eggs } }
    caption: B crashes and restarts. Then C wants eggs, and asks B to promise the higher ballot 3.
    look: [prepare 3]
    until: C prepares
  - when: { event: { node: C, name: output } }
    do: { note: C has chosen. }
    caption: B promises, and reports that it has accepted milk. C asks B to accept milk, not eggs.
    look: [B reports, C adopts]
    until: C adopts
    slides:
      - caption: C accepts milk itself, and B accepts it again.
        look: [C chooses]
        until: C chooses
label:
  A prepares: { node: A, name: timer }
  promise 1: { node: B, type: send, name: PROMISE, peer: A }
  A is promised: { node: A, type: receive, name: PROMISE, peer: B }
  A asks: { node: A, type: send, name: ACCEPT }
  B accepts: { node: B, name: label, text: accepted milk }
  A chooses: { node: A, name: output }
  B crashes: { action: kill }
  B restarts: { node: B, name: start, nth: 2 }
  C prepares: { node: C, name: timer }
  prepare 3: { node: C, type: send, name: PREPARE, peer: B }
  B reports: { node: B, name: label, text: promised 3 }
  promise 3: { node: B, type: send, name: PROMISE, peer: C }
  C adopts: { node: C, type: receive, name: PROMISE, peer: B }
  C chooses: { node: C, name: output }
expect:
  - order: [B accepts, A chooses, B restarts, C prepares, B reports, C adopts, C chooses]
  - event: { node: C, type: send, name: ACCEPT, peer: B, detail: { ballot: 3, value: milk } }
  - event: { name: output, text: milk, count: 2 }
  - always: one value is chosen
picture:
  diagram:
    hide:
      - { name: action }
      - { name: CHOSEN }
      - { node: A, peer: A }
      - { node: C, peer: C }
      - { node: A, peer: C }
      - { node: C, peer: A }
      - { name: label, text: idle }
      - { name: label, text: promised 1 }
      - { name: label, text: promised 3 }
      - { node: A, name: label, text: accepted milk }
      - { node: A, name: label, text: accepted eggs }
      - { node: C, name: label, text: accepted milk }
      - { node: C, name: label, text: accepted eggs }
    colours:
      {
        milk: blue,
        accepted milk: blue,
        chose milk: blue,
        eggs: orange,
        accepted eggs: orange,
        chose eggs: orange,
      }
    words:
      PREPARE: ""
      PROMISE: ""
      ACCEPT: ""
      ACCEPTED: ""
      REJECT: "no"
      timer: "prepare {ballot}"
      start: restarts
    say:
      A prepares: { text: "prepare {ballot}", note: "wants {value}" }
      A is promised: { text: "accept {ballot}", note: "{value}" }
      B crashes: crashes
      C prepares: { text: "prepare {ballot}", note: "wants {value}" }
      B reports: reports {accepted.value}
      C adopts: { text: "accept {ballot}", note: "{value}" }
proof:
  look: [C prepares, B reports, C adopts, C chooses]
  until: C chooses
  picture:
    diagram:
      say:
        A chooses: &ofA { text: majority, note: A and B }
        B reports: { text: "reports {accepted.value}", note: from its disk }
        C adopts: { text: "accept {ballot}", note: "adopts {value}" }
        C chooses: &ofC { text: majority, note: B and C }
why:
  - caption: Any two majorities share a node. Here it is B, so C cannot miss the chosen value.
    look: [B reports]
    picture: { diagram: { say: { A chooses: *ofA, C chooses: *ofC } } }
  - caption: A reported value may have been chosen already. So C gives up eggs.
    look: [C adopts]
    picture: { diagram: { say: { C adopts: { text: "accept {ballot}", note: "{value}, not eggs" } } } }
changes:
  - instead: "B has a disk: it remembers milk"
    what: "B has no disk: it forgets milk in the crash"
    set: { cluster.settings.disk: false }
    answer: The only node in both majorities has forgotten, so two values are chosen.
    before:
      look: [A chooses, B reports, promise 3, C chooses]
      picture:
        diagram:
          say:
            A prepares: &wants "wants {value}"
            C prepares: *wants
            A is promised: ""
            C adopts: ""
            B restarts: ""
            A chooses: &first "A and B: milk"
            C chooses: { text: "B and C: the same value", tone: good }
    proof:
      look: [A chooses, B reports, promise 3, C chooses]
      until: C chooses
      picture:
        diagram:
          say:
            A prepares: *wants
            C prepares: *wants
            A is promised: ""
            C adopts: ""
            B restarts: ""
            B reports: { text: reports nothing, tone: bad }
            A chooses: *first
            C chooses: { text: "B and C: a second value", tone: bad }
    expect:
      - order: [A chooses, B restarts, B reports, C chooses]
      - event: { node: C, name: output, text: eggs }
      - always: { name: one value is chosen, is: false }
