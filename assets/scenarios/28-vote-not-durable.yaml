# yaml-language-server: $schema=../scenario.schema.json
name: Raft without flushes
lesson: 28
summary: Two elections, a power cut, and one free seat.
setting: >
  Three Raft nodes do not wait for their disks, and A cannot reach C. B votes for A, and Ann books the last seat at A.
  Then B has a power cut.
predict: Bob asks C for the same seat, but only if it is still free. Does he get it?
choices: ["Yes", "No: Ann's booking is committed", "No: C cannot be elected"]
right: "Yes"
answer: B has forgotten its vote and the entry. One term has two leaders, and both sell the seat.
about: >
  A term has at most one leader, because two majorities share a node, and that node votes once. This proof needs the
  node to remember. B had its vote and Ann's entry only in the cache of the operating system. After the power cut it
  follows every rule, and still elects a second leader. So term, vote and entries must be on the disk before a node
  responds. The price is a flush for each vote and for each batch of entries. (Election timers run out only on request
  here, and pre-vote is off.)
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
    caption: B votes for A, and A leads term 3. C hears nothing of it.
    look: [first vote]
    picture: { logs: { say: { first vote: "vote in term {term}" } } }
  - when: { leader: A }
    do: { put: { node: A, key: seat, value: Ann, if: { value: null }, as: Ann books } }
    caption: Ann books the seat. A and B have the entry, so it is committed.
    look: [Ann is told]
    picture: { logs: { say: { copy: entry, Ann is told: { text: Ann gets the seat, tone: good } } } }
  - do: [{ disk: { node: B, tear: true } }, { kill: B }, { restart: B }]
    caption: B loses its power.
    look: [power cut]
    until: power cut
    picture: { logs: { say: { power cut: { text: power cut, tone: bad } } } }
  - when: { settled: true }
    do: { campaign: { node: C } }
    caption: B starts again, without its vote and Ann's entry. C asks B for a vote, also in term 3.
    look: [C asks]
    until: C asks
    picture: { logs: { say: { C asks: "vote for me?" } } }
    slides:
      - caption: B votes for C. Now A and C both lead term 3.
        look: [C is answered]
        until: C is answered
        picture: { logs: { say: { C is answered: "vote in term {term}" } } }
  - when: { event: { node: C, type: receive, name: VOTE_REPLY, peer: B } }
    do: { put: { node: C, key: seat, value: Bob, if: { value: null }, as: Bob books } }
    caption: Bob books the seat at C. B and C have the entry, so it is committed too.
    look: [Bob is told]
    until: Bob is told
    picture: { logs: { say: { second copy: entry, Bob is told: { text: Bob gets the seat, tone: bad } } } }
label:
  the cut: { action: partition }
  first vote: { node: A, type: receive, name: VOTE_REPLY, peer: B, after: the cut }
  copy: { node: B, type: receive, name: APPEND, peer: A, key: seat }
  Ann is told: { node: A, name: reply, op: put }
  power cut: { action: kill, node: B, after: the cut }
  C asks: { node: C, type: send, name: VOTE, peer: B }
  C is answered: { node: C, type: receive, name: VOTE_REPLY, peer: B }
  second copy: { node: B, type: receive, name: APPEND, peer: C, key: seat }
  Bob is told: { node: C, name: reply, op: put }
expect:
  - operations: { as: Ann books, outcome: ok, count: 1 }
  - operations: { as: Bob books, outcome: ok, count: 1 }
  - raft-invariants: broken
  - check: { model: kv, is: invalid }
  - order: [first vote, power cut, C is answered]
picture: { logs: { say: { the cut: A and C cannot reach each other } } }
proof:
  asked: [Bob is told]
  look: [power cut, C is answered]
  until: Bob is told
  picture:
    logs:
      say:
        first vote: "vote in term {term}"
        Ann is told: Ann gets the seat
        power cut: { text: power cut, note: "vote and entry were not flushed", tone: bad }
        C is answered: { text: "second vote in term {term}", tone: bad }
        Bob is told: Bob gets it too
why:
  - caption: Two majorities share a node. A term has one leader only if that node votes once.
    look: [first vote, C is answered]
    until: C is answered
    picture:
      logs: { say: { first vote: "A and B: a majority", C is answered: "B and C: a majority" } }
  - caption: B had responded before its disk had the vote and the entry. So B lost both.
    look: [power cut]
    until: C asks
    picture:
      logs:
        say:
          power cut: { text: never flushed, note: "the term, the vote and Ann's entry", tone: bad }
changes:
  - instead: "Nodes do not flush: a power cut makes B forget its vote"
    what: "Nodes flush before they respond: B remembers it after the power cut"
    set: { cluster.storage.sync: commit }
    answer: B remembers its vote and refuses C. The seat is sold once.
    before:
      look: [C is answered]
      picture:
        logs:
          say:
            the cut: ""
            first vote: vote
            C is answered: { text: second vote, tone: bad }
            Bob is told: { text: C sells the seat again, tone: bad }
    proof:
      look: [C is answered]
      picture:
        logs:
          say:
            the cut: ""
            first vote: vote
            C is answered: { text: "no: B has voted", tone: good }
            Bob is told: C refuses Bob
    expect:
      - operations: { as: Ann books, outcome: ok, count: 1 }
      - event: { node: C, type: receive, name: VOTE_REPLY, peer: B, detail: { granted: false } }
      - operations: { as: Bob books, outcome: fail, count: 1 }
      - raft-invariants: hold
