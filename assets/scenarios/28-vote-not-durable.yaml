# yaml-language-server: $schema=../scenario.schema.json
name: A vote that was not durable
lesson: 28
setting: >
  Three nodes do not wait for their disks. Their leader B restarts, so they need a new one, and the link between A and
  C fails. B votes for A, and Ann books a free seat there. Then B loses its power and starts again. C asks for votes
  in the same term.
predict: >
  Bob asks C for the same seat, but only if it is still free. Does he get it?
answer: >
  Yes: B votes a second time, the term has two leaders, and the seat is sold twice.
about: >
  A term has at most one leader, because two majorities share a node, and that node votes once. This proof needs the
  node to remember. B had its vote and Ann's entry only in the cache of the operating system. After the power cut it
  follows every rule, and still elects a second leader. So term, vote and entries must be on the disk before a node
  answers. (Election timers run out only on request here, and pre-vote is off.)
cluster:
  nodes: [A, B, C]
  requestTimeout: 2s
  storage: { sync: off }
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
  - operations: { as: Bob books, outcome: ok, count: 1 }
  - raft-invariants: broken
  - check: { model: kv, is: invalid }
