# yaml-language-server: $schema=../scenario.schema.json
name: A Raft election
lesson: 48
summary: Raft elects a leader, one message at a time.
setting: >
  Raft divides time into numbered terms, each with at most one leader. A follower that hears from no leader for a
  while asks for votes. Node A led term 1, but has restarted as a follower.
predict: B asks A and C for their votes. When does it become the leader?
choices: [When the first vote arrives, When both votes have arrived, When a heartbeat is acknowledged]
right: When the first vote arrives
answer: B leads as soon as the first vote arrives. With its own vote, that is a majority.
about: >
  This is the election of Ongaro and Ousterhout's "In Search of an Understandable Consensus Algorithm" (2014), §5.2,
  where the request is called RequestVote. A node gives one vote in a term, to the first candidate that asks and whose
  log is at least as up to date as its own. Here all logs are equal. It writes term and vote to its disk before it
  responds. Any two majorities share a node, so a term has at most one leader. Election timers have random lengths, so
  that one node usually asks before the others. The leader's first message is an AppendEntries with an empty entry, and
  lesson 49 shows what becomes of entries. (Election timers run out only on request here, and pre-vote is off.)
cluster:
  nodes: [A, B, C]
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { electionTimeout: 10m, preVote: false }
rarePaths: false
steps:
  - do: { transfer: { to: A } }
    show: raft
  - after: 200ms
    do: { restart: A }
  - when: { settled: true }
    after: 1s
    do:
      - link: { latency: 50ms }
      - link: { from: B, to: C, latency: 75ms }
      - link: { from: C, latency: 75ms }
  - do: { campaign: { node: B } }
    caption: B's timer runs out. It becomes a candidate in term 2, votes for itself, and asks the others.
    look: [B stands]
    until: B stands
    slides:
      - caption: The request reaches A. A moves on to term 2, where its vote is still free, and gives it to B.
        look: [A is asked]
        until: A is asked
      - caption: The request reaches C. It too moves on to term 2, which has no leader yet, and votes for B.
        look: [C is asked]
        until: C is asked
      - caption: A's vote reaches B. With its own, B has a majority. It becomes the leader, and tells the others.
        look: [vote of A]
        until: vote of A
      - caption: C's vote reaches B. B does not need it any more, because it leads already.
        look: [vote of C]
        until: vote of C
      - caption: The leader's first message reaches A. Only now does A know who has won.
        look: [A is told]
        until: A is told
      - caption: It reaches C too. While they hear from their leader, A and C start no election.
        look: [C is told]
        until: C is told
  - after: 500ms
    do: { note: The election is over. }
label:
  B stands: { node: B, name: raft-role, detail: { role: candidate } }
  A is asked: { node: A, type: receive, name: VOTE, peer: B }
  C is asked: { node: C, type: receive, name: VOTE, peer: B }
  C answers: { node: C, type: send, name: VOTE_REPLY, peer: B }
  vote of A: { node: B, type: receive, name: VOTE_REPLY, peer: A }
  B wins: { node: B, name: raft-role, detail: { role: leader } }
  vote of C: { node: B, type: receive, name: VOTE_REPLY, peer: C }
  A is told: { node: A, type: receive, name: APPEND, peer: B }
  C is told: { node: C, type: receive, name: APPEND, peer: B }
expect:
  - order: [B stands, A is asked, vote of A, B wins, vote of C]
  - order: [B wins, C is told]
  - event: { name: raft-role, detail: { role: candidate, term: 2 }, count: 1 }
  - event: { node: B, type: receive, name: VOTE_REPLY, detail: { term: 2, granted: true }, count: 2 }
  - raft-invariants: hold
picture:
  diagram:
    states:
      - role
      - term
      - { field: vote, as: voted for }
      - { field: votes, as: votes from, at: [B] }
      - { field: leader, at: [A, C] }
    also: [{ name: VOTE_REPLY }, { name: APPEND }]
    roles: false
    hide: [{ node: lab, name: link }, { name: APPEND_ACK }]
    words: { APPEND: I lead }
    say:
      B stands: timeout
      B wins: ""
proof:
  look: [B stands, vote of A]
  until: C is told
  picture: { diagram: { states: &short [role, { field: vote, as: voted for }], say: { B wins: majority } } }
why:
  - caption: A node has only one vote in a term, and any two majorities share a node. So a term has at most one leader.
    look: [B stands, A is asked, C is asked]
  - caption: B cannot wait for all votes. If it did, one crashed node would stop every election.
    look: [vote of C]
changes:
  - instead: Only B's timer runs out
    what: C's timer runs out too
    set: { steps.4.do: [{ campaign: { node: B } }, { campaign: { node: C } }] }
    answer: B and C vote for themselves. B's request reaches A first, and gets A's only vote in term 2. So B wins.
    label:
      C stands: { node: C, name: raft-role, detail: { role: candidate } }
      A refuses: { node: A, type: send, name: VOTE_REPLY, peer: C }
      C is refused: { node: C, type: receive, name: VOTE_REPLY, peer: A }
    before:
      look: [vote of A]
      until: vote of C
      picture:
        diagram:
          states: *short
          words: { APPEND: "" }
    proof:
      look: [vote of A, C is refused]
      until: C is refused
      picture:
        diagram:
          states: *short
          also: [{ name: VOTE_REPLY, peer: B }, { name: APPEND }]
          words: { VOTE: "", APPEND: "" }
          say:
            C stands: timeout
            C answers: { text: "", on: message }
            C is refused: { text: "no: has voted", on: message, tone: bad }
    expect:
      - order: [A is asked, A refuses, C is refused]
      - order: [vote of A, B wins]
      - event: { node: C, type: receive, name: VOTE_REPLY, detail: { term: 2, granted: false }, count: 2 }
      - event: { name: raft-role, detail: { role: leader, term: 2 }, count: 1 }
      - raft-invariants: hold
