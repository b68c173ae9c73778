# yaml-language-server: $schema=../scenario.schema.json
name: Who enters first
lesson: 39
summary: Mutual exclusion by Ricart and Agrawala.
setting: >
  Only one node may be inside the critical section. A node asks all others with a Lamport timestamp, and enters when
  all have said OK. If two want to enter, the lower timestamp wins, or in a tie the lower name. Clocks start at 0.
predict: B asks first. A asks a little later, before B's request has arrived. Who enters first?
choices: [A, B, Both at once, Neither]
right: A
answer: A enters first. Both requests have timestamp 1, so the name decides.
about: >
  This is the algorithm of Ricart and Agrawala, "An Optimal Algorithm for Mutual Exclusion in Computer Networks" (1981).
  A node responds to a request at once, unless it is inside or its own request comes first. Then it defers its OK until
  it leaves. All nodes order two requests in the same way, by timestamp and then by name, so exactly one of the two
  defers. No node can know which of two concurrent requests was earlier in real time. With n nodes, an entry costs 2(n −
  1) messages, and the links need not keep their order. But every node must respond, so one lost message or one crashed
  node can stop them all. The code is the algorithm ricart-agrawala.
cluster: { kind: ricart-agrawala, nodes: [A, B] }
rarePaths: false
steps:
  - do:
      - rule: { do: hold, message: ASK, from: B, name: to A }
      - rule: { do: hold, message: ASK, from: A, name: to B }
  - do: { act: { node: B, action: want } }
    caption: B wants to enter, and asks with timestamp 1.
    look: [B wants]
  - after: 100ms
    do: { act: { node: A, action: want } }
    caption: A wants to enter too. It has not heard from B, so its timestamp is also 1.
    look: [A wants]
  - after: 100ms
    do: { end-rule: to A }
    caption: The request of B arrives. A does not respond yet.
    look: [A is asked]
    until: A is asked
  - when: { event: { node: A, type: receive, name: ASK } }
    after: 100ms
    do: { end-rule: to B }
    caption: The request of A arrives. B says OK, and A enters.
    look: [B is asked, A enters]
    until: A enters
  - when: { event: { node: B, name: timer } }
    do: { note: Both have been inside. }
label:
  A wants: { node: A, name: action }
  B wants: { node: B, name: action }
  A asks: { node: A, type: send, name: ASK }
  B asks: { node: B, type: send, name: ASK }
  A is asked: { node: A, type: receive, name: ASK }
  B is asked: { node: B, type: receive, name: ASK }
  A agrees: { node: A, type: send, name: OK }
  A enters: { node: A, name: label, text: inside }
  B enters: { node: B, name: label, text: inside }
  A leaves: { node: A, name: timer }
expect:
  - order: [B wants, A wants, A is asked, A agrees]
  - order: [B is asked, A enters, A leaves, B enters]
  - event: { type: send, name: ASK, detail: { at: 1 }, count: 2 }
  - always: one inside
  - at-end: nobody waits
picture:
  diagram:
    colours: { wanting: orange, inside: green }
    words: { ASK: request, OK: OK, timer: "" }
    say:
      B wants: { text: asks first, note: "timestamp {asked}" }
      A wants: { text: asks later, note: "timestamp {asked}" }
proof:
  look: [A is asked, B is asked, A enters]
  until: B enters
  picture:
    diagram:
      say:
        A is asked: { text: A wins the tie, note: by its lower name }
        B is asked: B gives way
        A enters: in the critical section
why:
  - caption: The requests are concurrent. No node can know which was earlier, so both use the same rule.
    look: [A wants, B wants]
    picture: { diagram: { concurrent: [B wants, A wants] } }
  - caption: A defers its OK until it leaves, so B cannot be inside at the same time.
    look: [A leaves, B enters]
    picture: { diagram: { say: { A leaves: leaves and answers } } }
changes:
  - instead: "Every message arrives: A enters, then B"
    what: "One OK is lost: each waits for the other's OK for ever"
    set:
      cluster.settings: { links: lossy }
      steps.5.do: [{ rule: { do: drop, message: OK, times: 1 } }, { end-rule: to B }]
      steps.6: { after: 5s, do: { note: Both still wait. } }
    answer: One lost message stops both nodes for ever.
    label:
      lost: { node: B, type: lost, name: OK }
    before:
      look: [A enters, B enters]
      picture:
        diagram:
          say:
            A wants: asks B
            B wants: asks A
            A asks: &unnamed { text: "", on: message }
            B asks: *unnamed
            A is asked: &wins { text: "equal timestamps: A wins by name", note: and defers its OK }
    proof:
      look: [lost]
      picture:
        diagram:
          say:
            A wants: asks B
            B wants: asks A
            A asks: *unnamed
            B asks: *unnamed
            A is asked: *wins
            lost: { text: OK is lost, tone: bad, on: message }
    expect:
      - order: [A is asked, B is asked, lost]
      - event: { name: label, text: inside, count: 0 }
      - at-end: { name: nobody waits, is: false }
