# yaml-language-server: $schema=../scenario.schema.json
name: "Two-phase commit: the coordinator crashes"
lesson: 35
summary: Two-phase commit, and a coordinator that crashes.
setting: >
  A and B must both commit a transaction, or both abort it. A coordinator asks for their votes, writes its decision
  to its disk, and then tells them.
predict: A and B vote yes. The coordinator crashes before it tells them its decision. What do A and B do?
choices: [They commit, They abort after a timeout, They wait]
right: They wait
answer: A and B are blocked. They have voted yes, and only the coordinator knows the decision.
about: >
  This is two-phase commit as in Gray's "Notes on Data Base Operating Systems" (1978). A participant that votes yes
  gives up its right to abort. It is prepared, and a database keeps the transaction's locks for as long. The transaction
  is committed when the coordinator has written that to its disk. Asking each other would not help A and B here: both
  are prepared, and the coordinator may still have aborted, because a vote was lost. A coordinator that has no record of
  a transaction responds with abort (presumed abort: Mohan, Lindsay and Obermarck 1986), so its disk must not forget.
  Paxos Commit (Gray and Lamport 2006) goes on while a majority of its coordinators runs. The code is the algorithm
  two-phase-commit.
cluster:
  kind: two-phase-commit
  nodes: [Coordinator, A, B]
  settings: { options: { timeout: 1000 } }
rarePaths: false
steps:
  - do: { crash: { node: Coordinator, sends: 2 } }
  - do: { act: { node: Coordinator, action: begin } }
    caption: The coordinator asks for votes. A and B vote yes, and are prepared.
    look: [A votes, B votes]
    until: B votes
  - when: { event: { type: send, name: ASK, nth: 2 } }
    after: 100ms
    do: { note: Nobody answers. }
    caption: The coordinator decides to commit, and crashes before it has told anybody.
    look: [crash]
    until: down
    slides:
      - caption: No decision comes. A and B time out and ask for it, but nobody responds.
        look: [A waits, B waits]
        until: no answer
        picture:
          diagram:
            say: { A asks: &ask { text: ask, on: message }, B asks: *ask }
  - do: { restart: Coordinator }
  - when: { event: { type: receive, name: DECISION, nth: 2 } }
    do: { note: The coordinator has answered. }
label:
  begin: { node: Coordinator, name: action }
  A votes: { node: A, type: send, name: VOTE }
  B votes: { node: B, type: send, name: VOTE }
  decision: { node: Coordinator, name: output }
  crash: { node: Coordinator, name: crash }
  down: { node: lab, name: exited }
  A waits: { node: A, name: timer }
  B waits: { node: B, name: timer }
  A asks: { node: A, type: send, name: ASK }
  B asks: { node: B, type: send, name: ASK }
  no answer: { node: lab, name: note }
  back: { node: Coordinator, name: start, nth: 2 }
  A again: { node: A, name: timer, after: back }
  B again: { node: B, name: timer, after: back }
  A is told: { node: A, type: receive, name: DECISION }
  B is told: { node: B, type: receive, name: DECISION }
  A ends: { node: A, name: output }
  B ends: { node: B, name: output }
  end: { node: lab, name: note, nth: 2 }
expect:
  - order: [A votes, decision, A waits, back, A ends]
  - order: [B votes, decision, B waits, back, B ends]
  - event: { name: output, text: commit, count: 3 }
  - always: one outcome
  - at-end: nobody is in doubt
picture:
  diagram:
    lanes: [A, Coordinator, B]
    hide: [{ name: label, text: idle }, { name: label, text: collecting }, { name: ASK }]
    colours: { prepared: orange, commit: green, abort: red }
    words: { VOTE: "{yes}", DECISION: "{outcome}", timer: timeout, start: restarts, output: "" }
    say:
      begin: ""
      decision: decides {text}
      crash: crashes
proof:
  look: [A waits, B waits]
  until: no answer
  picture:
    diagram:
      say:
        decision: { text: "decides {text}", note: but tells nobody }
        A waits: { text: "timeout: blocked", note: commit or abort?, tone: bad }
        B waits: { text: "timeout: blocked", note: commit or abort?, tone: bad }
why:
  - caption: A timeout cannot decide. If A gave up and aborted, A would contradict the coordinator.
    look: [A waits]
    picture: { diagram: { say: { A waits: must not abort, B waits: "" } } }
  - caption: The wait ends when the coordinator is back and finds the decision on its disk.
    look: [A ends, B ends]
    until: end
    picture:
      diagram:
        from: crash
        hide: &earlier
          - { name: label, text: idle }
          - { name: label, text: collecting }
          - { node: A, name: timer, nth: 1 }
          - { node: B, name: timer, nth: 1 }
          - { node: A, type: send, name: ASK, nth: 1 }
          - { node: B, type: send, name: ASK, nth: 1 }
          - { node: Coordinator, name: DECISION, nth: 3 }
changes:
  - instead: "Both votes arrive: the decision is commit"
    what: "The vote of B is lost: the coordinator times out and aborts"
    set:
      steps.1.do: [{ crash: { node: Coordinator, sends: 2 } }, { rule: { do: drop, message: VOTE, from: B } }]
    answer: A and B see the same in both runs, so they cannot decide alone.
    before:
      look: [A waits, B waits]
      until: no answer
      picture:
        diagram:
          say: { A waits: &unsure "timeout: which run?", B waits: *unsure }
    proof:
      look: [A waits, B waits]
      until: no answer
      picture:
        diagram:
          say:
            A waits: *unsure
            B waits: *unsure
            B votes: { text: "yes, lost", on: message }
            decision: "timeout: {text}"
    expect:
      - order: [decision, A waits, back]
      - order: [decision, B waits, back]
      - event: { name: output, text: abort, count: 3 }
      - always: one outcome
  - instead: "The coordinator has a disk: it remembers commit"
    what: "The coordinator has no disk: it forgets, and presumes abort"
    set: { cluster.settings.disk: false }
    answer: The coordinator has committed, but forgets that in the crash. So A and B abort.
    before:
      look: [A ends, B ends]
      until: end
      picture:
        diagram: &recovery
          from: crash
          hide: *earlier
    proof:
      look: [A ends, B ends]
      until: end
      picture: { diagram: *recovery }
    expect:
      - order: [decision, back, A ends]
      - order: [decision, back, B ends]
      - event: { node: Coordinator, name: output, text: commit }
      - event: { node: A, name: output, text: abort }
      - event: { node: B, name: output, text: abort }
      - always: { name: one outcome, is: false }
