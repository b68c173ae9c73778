# yaml-language-server: $schema=../scenario.schema.json
name: Raft without flushes, with the fix
lesson: 28
setting: >
  The same two elections and the same power cut. One setting differs: each node flushes its term, its vote and its
  entries before it responds.
predict: >
  C asks B for its vote again. Does Bob get the seat this time?
answer: >
  No: B remembers its vote, C does not become a leader, and Bob is refused.
about: >
  B finds on its disk that it voted for A in this term, and refuses C. In a later term it would refuse too, because C
  lacks Ann's entry. C reaches no leader, so it tells Bob that his request had no effect. The price is a flush for
  each vote and for each batch of entries.
cluster:
  nodes: [A, B, C]
  requestTimeout: 2s
  storage: { sync: commit }
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { electionTimeout: 10m, preVote: false }
steps:
  - do: { transfer: { to: B } }
    show: raft
  - do: [{ get: { node: A, key: seat } }, { get: { node: C, key: seat } }]
  - do: { restart: B }
  - when: { settled: true }
    do: { partition: { groups: [[A, B], [B, C]], partial: true } }
  - do: { campaign: { node: A } }
  - when: { leader: A }
    do: { put: { node: A, key: seat, value: Ann, if: { value: null }, as: Ann books } }
  - do: [{ disk: { node: B, tear: true } }, { kill: B }, { restart: B }]
  - when: { settled: true }
    do: { campaign: { node: C } }
  - when: { event: { node: C, type: receive, name: VOTE_REPLY, peer: B } }
    do: { put: { node: C, key: seat, value: Bob, if: { value: null }, as: Bob books } }
expect:
  - operations: { as: Ann books, outcome: ok, count: 1 }
  - operations: { as: Bob books, outcome: fail, count: 1 }
  - raft-invariants: hold
