# yaml-language-server: $schema=../scenario.schema.json
name: Two-phase commit without a crash
lesson: 51
summary: Two-phase commit, one message at a time.
setting: >
  A transaction has changed data at A and at B. Both must commit it, or both abort it. The coordinator first asks for
  their votes, and then tells them its decision.
predict: A and B will both vote yes. At which moment is it settled that the transaction commits?
choices: [When both have voted, When the coordinator writes its decision, When both have heard the decision]
right: When the coordinator writes its decision
answer: It is settled when the coordinator writes “commit” to its disk. A and B only learn of it later.
about: >
  This is two-phase commit as in Gray's "Notes on Data Base Operating Systems" (1978). In the first phase, each
  participant makes sure that it can commit even after a crash, writes that to its disk, and votes yes. It is then
  prepared, and may no longer decide alone. The coordinator commits only if all votes are yes. A vote of no, or one that
  does not arrive in time, makes it abort. Its record of the decision is the commit point. The second phase only spreads
  the news. A database also acknowledges the decision, so that the coordinator may forget it; this code never forgets.
  Lesson 35 lets the coordinator crash. The code is the algorithm two-phase-commit.
cluster:
  kind: two-phase-commit
  nodes: [Coordinator, A, B]
  settings: { options: { timeout: 1000 } }
rarePaths: false
steps:
  - do:
      - link: { latency: 50ms }
      - link: { to: B, latency: 70ms }
      - link: { from: B, latency: 70ms }
  - do: { act: { node: Coordinator, action: begin } }
    caption: The first phase begins. The coordinator sends “prepare”, which asks A and B whether they can commit.
    look: [begin]
    until: begin
    slides:
      - caption: “Prepare” reaches A. A writes to its disk that it is prepared, and votes yes.
        look: [A prepares]
        until: A prepares
      - caption: “Prepare” reaches B, which does the same. Neither may abort on its own any more.
        look: [B prepares]
        until: B prepares
      - caption: A's yes reaches the coordinator. It needs the yes of every participant, so it waits.
        look: [vote of A]
        until: vote of A
      - caption: B's yes arrives. The coordinator writes “commit” to its disk, and begins the second phase.
        look: [vote of B]
        until: vote of B
      - caption: The decision reaches A, which commits.
        look: [A is told]
        until: A is told
      - caption: The decision reaches B, which commits too. All have the same outcome.
        look: [B is told]
        until: B is told
  - after: 2s
    do: { note: The transaction is over. }
label:
  begin: { node: Coordinator, name: action }
  A prepares: { node: A, type: receive, name: PREPARE }
  B prepares: { node: B, type: receive, name: PREPARE }
  vote of A: { type: receive, name: VOTE, peer: A }
  vote of B: { type: receive, name: VOTE, peer: B }
  decision: { node: Coordinator, name: output }
  A is told: { node: A, type: receive, name: DECISION }
  B is told: { node: B, type: receive, name: DECISION }
expect:
  - order: [A prepares, vote of A, vote of B, decision, A is told]
  - order: [B prepares, decision, B is told]
  - event: { name: output, text: commit, count: 3 }
  - always: one outcome
  - at-end: nobody is in doubt
picture:
  diagram:
    lanes: [A, Coordinator, B]
    states: [{ field: phase, as: on disk }, { field: voters, as: votes of, at: [Coordinator] }]
    hide: [{ node: lab, name: link }, { name: label, text: idle }]
    colours: { collecting: grey, prepared: orange, commit: green, abort: red }
    words: { PREPARE: prepare, VOTE: "{yes}", DECISION: "{outcome}", action: "", timer: timeout }
proof:
  look: [vote of B]
  until: B is told
  picture: { diagram: { say: { decision: settled } } }
why:
  - caption: Here both have voted yes, and nothing is settled. If B's vote were lost, the coordinator would time out and abort.
    look: [B prepares]
    until: vote of A
  - caption: From here on, a crash cannot change the outcome. The coordinator would find it on its disk.
    look: [decision]
    until: vote of B
changes:
  - instead: B can commit
    what: B cannot commit
    set: { steps.2.do: [{ act: { node: B, action: refuse } }, { act: { node: Coordinator, action: begin } }] }
    answer: One “no” aborts the transaction everywhere, also at A, which has voted yes.
    before: { look: [vote of B] }
    proof:
      look: [vote of B]
      until: B is told
      picture:
        diagram:
          from: begin
    expect:
      - order: [A prepares, vote of B, decision, A is told]
      - event: { name: output, text: abort, count: 3 }
      - always: one outcome
