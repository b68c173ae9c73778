# yaml-language-server: $schema=../scenario.schema.json
name: Figure 8, an entry on a majority
lesson: 29
setting: >
  Five nodes, and leaders whose messages get lost. S1 copies x = new only to S2. S5 is elected, and puts an entry of
  its own at the same index, which reaches nobody. S1 is elected again, and copies x = new to S3. Then S5 asks for
  votes once more.
predict: >
  x = new is on three of five disks, and the leader S1 knows that. Can it still be lost?
answer: >
  Yes: S5 wins and overwrites it everywhere, so S1 was right not to commit it.
about: >
  Voters compare the terms of the last entries first. S5's entry has a later term than x = new, so S3 and S4 vote for
  S5. That is why a leader commits only entries of its own term by counting copies. Older entries are committed
  together with those. If S1's next entry had reached S3 too, S5 could not have won. No promise is broken: the client
  was told that its write may or may not have happened. This is figure 8 of the Raft paper (Ongaro and Ousterhout
  2014), with lost messages in place of crashes.
cluster:
  nodes: [S1, S2, S3, S4, S5]
  requestTimeout: 2s
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { electionTimeout: 10m, preVote: false, batch: 1 }
steps:
  - do: { transfer: { to: S1 } }
    show: raft
  - do: { put: { node: S1, key: x, value: old } }
  - do: [{ get: { node: S3, key: x } }, { get: { node: S4, key: x } }, { get: { node: S5, key: x } }]
  - do:
      - rule: { do: drop, message: APPEND, from: S1, to: S3, name: S3 gets nothing }
      - rule: { do: drop, message: APPEND, from: S1, to: S4 }
      - rule: { do: drop, message: APPEND, from: S1, to: S5 }
  - do: { put: { node: S1, key: x, value: new, as: write } }
  - do:
      - rule: { do: drop, message: APPEND, from: S5, name: S5 reaches nobody }
      - campaign: { node: S5 }
  - when: { event: { node: S5, type: receive, name: VOTE_REPLY, nth: 4 } }
    do:
      - end-rule: S3 gets nothing
      # The first message finds where the logs differ, the second has x = new, and the third the entry of the new term.
      - rule: { do: drop, message: APPEND, from: S1, to: S3, nth: 3 }
      - campaign: { node: S1 }
  - when: { event: { node: S1, type: receive, name: APPEND_ACK, nth: 2 } }
    do: { note: "x = new is on S1, S2 and S3, but S1 does not commit it." }
  - after: 500ms
    do:
      - end-rule: S5 reaches nobody
      - campaign: { node: S5 }
  - when: { caught-up: true }
    do: { get: { node: S1, key: x, as: read } }
expect:
  - event: { node: S3, type: receive, name: APPEND, peer: S1, key: x, count: 2 }
  - leader: { is: S5 }
  - operations: { as: read, value: old, count: 1 }
  - operations: { as: write, outcome: unknown, count: 1 }
  - raft-invariants: hold
