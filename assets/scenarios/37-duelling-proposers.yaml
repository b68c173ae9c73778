# yaml-language-server: $schema=../scenario.schema.json
name: Duelling proposers
lesson: 37
summary: Paxos, with two proposers at the same time.
setting: >
  A proposes milk and C proposes eggs. They cannot reach each other, so each needs B for its majority. Their requests
  to accept are slow. A refused proposer tries its next ballot at once: A has 1, 4, 7, and C has 3, 6, 9.
predict: No node crashes, and every message to or from B arrives. Which value is chosen?
choices: ["Milk, which came first", "Eggs, which has the higher ballot", Possibly none]
right: Possibly none
answer: Nothing is chosen. Each new ballot makes B refuse the other proposer's value.
about: >
  Lamport describes this livelock in "Paxos Made Simple" (2001). Each proposer finishes its first phase
  before the other's second phase arrives, so the acceptor has always promised a higher ballot. Paxos stays safe, but
  makes no progress. No deterministic algorithm can rule out every such run when messages may be late by any time and
  one node may crash (Fischer, Lynch and Paterson 1985). A random pause makes a long duel unlikely. Real systems also
  elect one proposer as their leader, as Raft does with its random election timeouts. Each proposer here is also an
  acceptor, and its messages to itself are not drawn. The code is the algorithm paxos, with the option backOff.
cluster:
  kind: paxos
  nodes: [A, B, C]
  settings: { options: { timeout: 6000, backOff: false } }
rarePaths: false
steps:
  - do:
      - rule: { do: drop, from: A, to: C }
      - rule: { do: drop, from: C, to: A }
      - rule: { do: delay, message: ACCEPT, to: B, by: 1200ms }
      - rule: { do: delay, from: B, by: 50ms }
  - do: { act: { node: A, action: propose, value: milk } }
    caption: B promises ballot 1. Then A asks B to accept milk.
    look: [accept 1]
    picture: { diagram: { say: { promise 1: { text: promise, on: message } } } }
  - after: 650ms
    do: { act: { node: C, action: propose, value: eggs } }
    caption: C's ballot 3 overtakes that request. B promises 3, so B must refuse ballot 1.
    look: [promises 3, refuses 1]
    until: refuses 1
  - when: { event: { node: B, type: send, name: REJECT, nth: 3 } }
    do: { note: The duel goes on. }
    caption: A retries with ballot 4. B promises 4, and refuses ballot 3.
    look: [promises 4, refuses 3]
    until: refuses 3
    slides:
      - caption: C retries with ballot 6. B promises 6, and refuses ballot 4.
        look: [promises 6, refuses 4]
        until: refuses 4
label:
  A again: { node: A, name: timer, nth: 2 }
  C again: { node: C, name: timer, nth: 2 }
  promise 1: { node: B, type: send, name: PROMISE, detail: { ballot: 1 } }
  accept 1: { node: A, type: send, name: ACCEPT, peer: B }
  promises 1: { node: B, name: label, text: promised 1 }
  accept 3: { node: C, type: send, name: ACCEPT, peer: B }
  promises 3: { node: B, name: label, text: promised 3 }
  promises 4: { node: B, name: label, text: promised 4 }
  promises 6: { node: B, name: label, text: promised 6 }
  refuses 1: { node: B, type: receive, name: ACCEPT, detail: { ballot: 1 } }
  refuses 3: { node: B, type: receive, name: ACCEPT, detail: { ballot: 3 } }
  refuses 4: { node: B, type: receive, name: ACCEPT, detail: { ballot: 4 } }
expect:
  - order: [promises 3, refuses 1, A again, promises 4, refuses 3, C again, promises 6, refuses 4]
  - event: { name: output, count: 0 }
  - at-end: { name: every proposer knows, is: false }
picture:
  diagram:
    hide:
      - { name: action }
      - { name: CHOSEN }
      - { name: PROMISE, detail: { ballot: 6 } }
      - { name: ACCEPT, detail: { ballot: 6 } }
      - { node: A, peer: A }
      - { node: C, peer: C }
      - { node: A, peer: C }
      - { node: C, peer: A }
      - { node: A, name: label }
      - { node: C, name: label }
      - { name: label, text: idle }
      - { name: label, text: chose milk }
      - { name: label, text: chose eggs }
    colours:
      {
        milk: blue,
        promised 1: blue,
        promised 4: blue,
        eggs: orange,
        promised 3: orange,
        promised 6: orange,
        accepted eggs: green,
        accepted milk: green,
      }
    words:
      PREPARE: ""
      PROMISE: ""
      ACCEPT: "accept {ballot}"
      ACCEPTED: ""
      REJECT: "no"
      CHOSEN: chosen
      output: "learns {text}"
      timer: "prepare {ballot}"
    say:
      refuses 1: &refused { tone: bad }
      refuses 3: *refused
      refuses 4: *refused
proof:
  look: [refuses 1, refuses 3, refuses 4]
  until: refuses 4
  picture: { diagram: { words: { REJECT: refused }, say: { promises 1: "promised {promised}" } } }
why:
  - caption: A's new ballot undoes the work of C, just as C's ballot undid the work of A.
    look: [promises 4, refuses 3]
    until: refuses 3
changes:
  - instead: "A refused proposer retries at once: they outbid each other, and nothing is chosen"
    what: "A refused proposer pauses for a random time: the other one finishes"
    set:
      cluster.settings.options.backOff: true
      steps.4.when.event: { node: A, name: output }
      steps.4.within: 20s
    answer: While A pauses, C finishes, and eggs is chosen.
    label:
      A pauses: { node: A, type: receive, name: REJECT }
      C chooses: { node: C, name: output }
    before:
      look: [refuses 1, refuses 3, refuses 4]
    proof:
      look: [refuses 1, A pauses, C chooses]
      until: C chooses
      picture:
        diagram:
          say:
            refuses 3: ""
            accept 3: { text: "", on: message }
            A pauses: is refused, and pauses
            C chooses: { text: "{text} is chosen", tone: good }
    expect:
      - order: [refuses 1, A pauses, C chooses, A again]
      - event: { name: output, text: eggs, count: 3 }
      - at-end: every proposer knows
      - always: one value is chosen
