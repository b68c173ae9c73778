# yaml-language-server: $schema=../scenario.schema.json
name: Several nodes keep the data
lesson: 24
setting: >
  Three nodes keep one log with Raft, and A is the leader. A write reaches B, but its copy for C is lost. A
  acknowledges it, and then dies for good. C is the first to ask for votes.
predict: >
  C asks first, and does not have the write. Who becomes the leader, and is the write still there?
answer: >
  B becomes the leader, and the write is there, also when you ask C.
about: >
  A write is acknowledged when a majority has it on disk: here A and B. A leader needs the votes of a majority too,
  and any two majorities share a node. That node refuses every candidate whose log is behind its own. So C cannot win,
  however early it asks. B wins, and brings C up to date. Three nodes survive the loss of any one, and five the loss
  of any two. (Election timers run out only on request here, and pre-vote is off.)
cluster:
  nodes: [A, B, C]
  requestTimeout: 5s
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { electionTimeout: 10m, preVote: false }
steps:
  - do: { transfer: { to: A } }
    show: raft
  - do: { rule: { do: drop, message: APPEND, from: A, to: C } }
  - do: { put: { node: A, key: order, value: paid, as: write } }
  - do: { kill: A }
  - do: { campaign: { node: C } }
  - when: { event: { node: C, type: receive, name: VOTE_REPLY, peer: B } }
    do: { campaign: { node: B } }
  - when: { leader: [B, C] }
    do: { get: { node: C, key: order, as: read } }
expect:
  - operations: { as: write, outcome: ok, count: 1 }
  - event: { node: C, type: receive, name: VOTE_REPLY, peer: B, detail: { granted: false } }
  - leader: { is: B }
  - operations: { as: read, value: paid, count: 1 }
