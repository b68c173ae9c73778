# yaml-language-server: $schema=../scenario.schema.json
name: Figure 8, an entry on a majority
lesson: 29
summary: Two leaders take turns at one index of the log.
setting: >
  Five Raft nodes lose many messages. S1 writes x = new, is replaced by S5, and is elected again. Then it replicates x =
  new to a third node.
predict: x = new is on three of five disks, and the leader knows that. Can it still be lost?
choices: ["No: a majority has it", Only if one of these disks fails, "Yes: another leader can overwrite it"]
right: "Yes: another leader can overwrite it"
answer: x = new was on three of five disks, and S5 overwrites it. So S1 was right not to commit it.
about: >
  Voters compare the terms of the last entries first. S5's entry has a later term than x = new, so S3 and S4 vote for
  S5. That is why a leader commits only entries of its own term by counting replicas. Older entries are committed
  together with them. If S1's next entry had reached S3 too, S5 could not have won. No promise is broken: the client was
  told that its write may or may not have happened. This is figure 8 of the Raft paper (Ongaro and Ousterhout 2014),
  with lost messages in place of crashes. A no-op is the empty entry with which each leader begins its term.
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
  - when: { caught-up: true }
    do:
      - rule: { do: drop, message: APPEND, from: S1, to: S3, name: S3 gets nothing }
      - rule: { do: drop, message: APPEND, from: S1, to: S4 }
      - rule: { do: drop, message: APPEND, from: S1, to: S5 }
  - do: { put: { node: S1, key: x, value: new, as: write } }
    caption: S1 leads term 1, and writes x = new. Only S2 gets the entry.
    look: [first copy]
  - do:
      - rule: { do: drop, message: APPEND, from: S5, name: S5 reaches nobody }
      - campaign: { node: S5 }
    caption: S3 and S4 elect S5, and S1 steps down. Like every new leader, S5 adds a no-op. It reaches nobody.
    look: [rival]
    picture: { logs: { votes: true } }
  - when: { event: { node: S5, type: receive, name: VOTE_REPLY, nth: 4 } }
    do:
      - end-rule: S3 gets nothing
      # The first message finds where the logs differ, the second has x = new, and the third the entry of the new term.
      - rule: { do: drop, message: APPEND, from: S1, to: S3, nth: 3 }
      - campaign: { node: S1 }
    caption: S1 is elected again, in term 3. Its no-op reaches only S2.
    look: [own copy]
    until: own copy
    picture: { logs: { votes: true } }
    slides:
      - caption: S1 replicates x = new to S3. Now three of five have it, a majority.
        look: [third copy]
        picture: { logs: { say: { third copy: { text: third replica, tone: good } } } }
  - when: { event: { node: S1, type: receive, name: APPEND_ACK, nth: 2 } }
    do: { note: "x = new is on S1, S2 and S3." }
  - after: 500ms
    do:
      - end-rule: S5 reaches nobody
      - campaign: { node: S5 }
    caption: S5 asks for votes once more, in term 4.
    look: [S5 asks]
    until: S5 asks
    picture: { logs: { say: { S5 asks: "vote for me?" } } }
    slides:
      - caption: S1 and S2 refuse. But S3 and S4 vote for S5, which leads again, and adds another no-op.
        look: [elected]
        until: elected
        picture:
          logs:
            votes: true
            say:
              S1 answers: { text: refuses, on: mark }
              S2 answers: { text: refuses, on: mark }
      - caption: S5 sends its entry at index 4 to all others. That replaces x = new and what followed.
        look: [overwritten]
        until: last overwritten
  - after: 500ms
    do: { get: { node: S1, key: x, as: read } }
label:
  timed out: { node: S1, name: reply, op: put, nth: 2 }
  first copy: { node: S2, name: raft-append, detail: { index: 4 } }
  rival: { node: S5, name: raft-append, detail: { index: 4 } }
  own copy: { node: S2, name: raft-append, detail: { index: 5 } }
  third copy: { node: S3, name: raft-append, detail: { index: 4 } }
  S5 asks: { node: S5, name: raft-role, detail: { role: candidate, term: 4 } }
  S1 answers: { node: S1, type: send, name: VOTE_REPLY, peer: S5, after: S5 asks }
  S2 answers: { node: S2, type: send, name: VOTE_REPLY, peer: S5, after: S5 asks }
  S3 answers: { node: S3, type: send, name: VOTE_REPLY, peer: S5, after: S5 asks }
  elected: { node: S5, name: raft-role, detail: { role: leader, term: 4 } }
  overwritten: { node: S2, name: raft-append, detail: { index: 4 }, after: elected }
  last overwritten: { name: raft-append, detail: { index: 4 }, after: elected, nth: 4 }
  read: { node: S1, name: reply, op: get }
expect:
  - event: { node: S3, type: receive, name: APPEND, peer: S1, key: x, count: 2 }
  - leader: { is: S5 }
  - operations: { as: read, value: old, count: 1 }
  - operations: { as: write, outcome: unknown, count: 1 }
  - raft-invariants: hold
  - order: [third copy, elected, overwritten]
picture: { logs: { indexes: [3, 4, 5] } }
proof:
  asked: [overwritten]
  look: [overwritten, elected]
  until: last overwritten
  picture:
    logs:
      indexes: [4]
      votes: true
      say:
        elected: { text: its last entry was newer, note: than those of S3 and S4 }
why:
  - caption: Voters first compare the terms of the last entries. S5 has a higher one than S3 and S4.
    look: [S3 answers]
    until: S3 answers
    picture:
      logs:
        votes: true
        say:
          S1 answers: { text: "S1 and S2 refuse: term 3 > 2", on: mark }
          S3 answers: { text: "S3 and S4 vote: term 1 < 2", on: mark }
  - caption: So a leader counts replicas only for entries of its own term. x = new has an older term.
    look: [third copy]
    until: third copy
    picture:
      logs: { say: { third copy: { text: a majority, note: "but of term 1, and S1 leads term 3" } } }
  - caption: No promise is broken. The write was never acknowledged, and nobody has read it.
    look: [timed out, read]
    until: read
    picture: { logs: { indexes: [3, 4] } }
changes:
  - instead: "S3 gets only x = new: its last term is 1, older than that of S5"
    what: "S3 gets the no-op too: its last term is 3, newer than that of S5"
    set: { steps.6.do.2: null }
    answer: An entry of term 3 on a majority commits x = new too. S5 can no longer win.
    before:
      look: [S3 answers]
      until: elected
      picture:
        logs:
          {
            indexes: [4, 5],
            votes: true,
            say: { S3 answers: { text: S3 votes for S5, tone: bad, on: mark } },
          }
    proof:
      look: [S3 answers]
      picture:
        logs:
          {
            indexes: [4, 5],
            votes: true,
            say: { S3 answers: { text: "S1, S2 and S3 refuse S5", tone: good, on: mark } },
          }
    expect:
      - event: { node: S1, name: raft-apply, detail: { index: 4 }, count: 1 }
      - event: { node: S3, type: send, name: VOTE_REPLY, peer: S5, detail: { term: 4, granted: false } }
      - event: { node: S5, name: raft-role, detail: { role: leader, term: 4 }, count: 0 }
      - raft-invariants: hold
