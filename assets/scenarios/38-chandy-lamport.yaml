# yaml-language-server: $schema=../scenario.schema.json
name: The snapshot of Chandy and Lamport
lesson: 38
summary: Two banks take a snapshot while they pay each other.
setting: >
  Two banks have $100 each, and pay each other over links that keep the order of messages. For a snapshot, A saves its
  balance and sends a marker. When the marker arrives, B does the same.
predict: A saves $100, and then pays B $30. Before the marker arrives, B pays A $20. What else is in the snapshot?
choices: ["Only $80 at B", "$80 at B, and $20 in transit", "$110 at B, and $20 in transit"]
right: $80 at B, and $20 in transit
answer: A records the $20, which arrives before B's marker. So the snapshot has $100 + $80 + $20 = $200.
about: >
  This is the algorithm of Chandy and Lamport, "Distributed Snapshots" (1985). A node saves its state when it starts
  the snapshot or gets its first marker, and sends a marker on each link before anything else. Then it records what
  arrives on each other link, until a marker comes there too. Those messages were sent before the sender saved and
  received after the receiver saved: they are the state of the link. Nobody stops paying. The saved state need not have
  existed at any instant: here A has paid $30 before B pays $20. But the system could have passed through it, and that
  is enough to find a stable property, such as a deadlock. The links must lose nothing and keep their order.
  The code is the algorithm chandy-lamport.
cluster: { kind: chandy-lamport, nodes: [A, B] }
rarePaths: false
steps:
  - do:
      - rule: { do: hold, from: A, name: to B }
      - rule: { do: hold, from: B, name: to A }
  - do: { act: { node: A, action: snapshot } }
    caption: A saves its $100, and sends a marker.
    look: [A saves]
  - do: { act: { node: A, action: pay, value: 30 } }
  - after: 100ms
    do: { act: { node: B, action: pay, value: 20 } }
    caption: The banks go on. A pays $30, behind its marker. B pays $20.
    look: [$30, $20]
    picture:
      diagram:
        say: { A pays: pays $30, B pays: pays $20, $20: &unnamed { text: "", on: message }, $30: *unnamed }
  - after: 100ms
    do: { end-rule: to B }
  - when: { event: { node: B, type: receive, name: MARKER } }
    after: 100ms
    do: { end-rule: to A }
    caption: The marker arrives, and then the $30. In between, B saves its $80 and sends a marker back.
    look: [B saves]
    until: B is paid
    picture: { diagram: { say: { $20: *unnamed } } }
  - when: { event: { node: A, type: receive, name: MARKER } }
    do: { note: The snapshot is complete. }
    caption: The $20 reaches A, which records it.
    look: [A records]
    until: A records
    slides:
      - caption: The marker of B arrives. A stops recording, and the snapshot is complete.
        look: [complete]
        until: complete
label:
  A saves: { node: A, name: output }
  A pays: { node: A, name: action, nth: 2 }
  $30: { node: A, type: send, name: PAY }
  B pays: { node: B, name: action }
  $20: { node: B, type: send, name: PAY }
  B saves: { node: B, name: output }
  B is paid: { node: B, type: receive, name: PAY }
  A records: { node: A, name: output, nth: 2 }
  complete: { node: A, type: receive, name: MARKER }
expect:
  - order: [A saves, B pays, B saves, A records, complete]
  - order: [B saves, B is paid]
  - event: { node: B, name: output, text: saves $80 }
  - event: { node: A, name: output, text: $20 in transit }
  - always: the snapshot adds up
picture:
  diagram:
    colours: { $70: grey, $80: grey, $90: grey, $110: grey, $130: grey, MARKER: purple, PAY: orange }
    words: { PAY: "pay ${amount}", MARKER: marker, action: "", output: "{text}" }
proof:
  look: [A saves, B saves, A records, complete]
  until: complete
  picture:
    diagram:
      say:
        A pays: pays $30
        B pays: pays $20
        $20: &amount { text: "${amount}", on: message }
        $30: *amount
        A records: { text: "{text}", note: before B's marker }
        complete: { text: total, note: $200 }
why:
  - caption: The $20 left B before B saved, and reached A after A saved. It is in neither saved balance.
    look: [$20]
    picture: { diagram: { cut: [A saves, B saves] } }
  - caption: The $30 stays behind the marker. It is still in the saved balance of A, and not yet in that of B.
    look: [$30]
    picture: { diagram: { cut: [A saves, B saves] } }
changes:
  - instead: "Links keep the order: the $30 stays behind the marker"
    what: "Links may reorder: the $30 overtakes the marker"
    set:
      cluster.settings: { links: unordered }
      steps.1.do.1.rule.message: MARKER
    answer: Both banks have saved the same $30, so the snapshot has $230.
    before:
      look: [A saves, B saves, $30, complete]
      picture:
        diagram:
          colours: { PAY: grey }
          say:
            $20: *amount
            $30: { text: "${amount}", tone: good, on: message }
            complete: 100 + 80 + 20 = 200
    proof:
      look: [A saves, B is paid, B saves, complete]
      until: complete
      picture:
        diagram:
          colours: { PAY: grey }
          say:
            $20: *amount
            $30: *amount
            B is paid: { text: $30 counted twice, tone: bad }
            complete: { text: 100 + 110 + 20 = 230, tone: bad }
    expect:
      - order: [A saves, B is paid, B saves, A records, complete]
      - event: { node: B, name: output, text: saves $110 }
      - always: { name: the snapshot adds up, is: false }
