# yaml-language-server: $schema=../scenario.schema.json
name: Who may lead next?
lesson: 24
summary: The leader dies after a write that only one follower has.
setting: >
  Three nodes keep one log with Raft. The leader A acknowledges a write that has reached B, but not C. Then A dies for
  good.
predict: C is the first to ask for votes. What happens to the write?
choices: [C is elected and the write is lost, C is elected and fetches it from B, B is elected and keeps it]
right: B is elected and keeps it
answer: B refuses to vote for C, whose log is behind. B is elected, and the write survives.
about: >
  A write is acknowledged when a majority has it on disk: here A and B. A leader needs the votes of a majority too,
  and any two majorities share a node. That node refuses every candidate whose log is behind its own. So C cannot win,
  however early it asks. B wins, and brings C up to date. Three nodes survive the loss of any one, and five the loss
  of any two. (The timer of C is made to run out first, and pre-vote is off.)
cluster:
  nodes: [A, B, C]
  requestTimeout: 5s
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { preVote: false }
steps:
  - do: { transfer: { to: A } }
    show: raft
  - do: { rule: { do: drop, message: APPEND, from: A, to: C } }
  - do: { put: { node: A, key: order, value: paid, as: write } }
    caption: The write reaches B, but not C. Two of three have it, so A acknowledges it.
    look: [acknowledged]
    picture: { logs: { say: { copy: entry, lost copy: entry lost, acknowledged: { tone: good } } } }
  - do: { kill: A }
    caption: A dies, and does not come back.
    look: [death]
  - do: { campaign: { node: C } }
    caption: The election timer of C runs out first. C asks B for a vote.
    look: [C asks]
    until: C asks
    picture: { logs: { say: { C asks: "vote for me?" } } }
    slides:
      - caption: B says no.
        look: [C is answered]
        until: C is answered
        picture: { logs: { say: { C is answered: { text: no vote, tone: bad } } } }
      - caption: Each of C's elections fails, and raises the term. At last B's timer runs out, and C votes for B.
        look: [B is answered]
        until: elected
        picture: { logs: { say: { B is answered: vote } } }
  - when: { leader: [B, C] }
    do: { get: { node: C, key: order, as: read } }
label:
  copy: { node: A, type: send, name: APPEND, peer: B, key: order }
  lost copy: { node: A, type: send, name: APPEND, peer: C, key: order }
  acknowledged: { node: A, name: reply, key: order }
  death: { action: kill, node: A }
  C asks: { node: C, type: send, name: VOTE, peer: B }
  C is answered: { node: C, type: receive, name: VOTE_REPLY, peer: B }
  B is answered: { node: B, type: receive, name: VOTE_REPLY, peer: C, after: death }
  elected: { node: B, name: raft-role, detail: { role: leader } }
  caught up: { node: C, type: receive, name: APPEND, peer: B, detail: { entries: 2 } }
  read: { node: C, name: reply, key: order }
expect:
  - operations: { as: write, outcome: ok, count: 1 }
  - event: { node: C, type: receive, name: VOTE_REPLY, peer: B, detail: { granted: false } }
  - leader: { is: B }
  - operations: { as: read, value: paid, count: 1 }
  - order: [death, C is answered, elected]
picture: { logs: {} }
proof:
  asked: [elected, read]
  look: [C is answered]
  until: elected
  picture:
    logs:
      votes: true
      say:
        acknowledged: { text: old leader, note: acknowledged the write }
        C is answered: { text: "no vote in term {term}: C lacks the write", tone: bad }
        elected: { text: has the write, tone: good }
why:
  - caption: A write needs a majority, and so does a leader. Any two majorities share a node.
    look: [copy, C is answered]
    until: C is answered
    picture:
      logs:
        say:
          copy: { text: "the write needed A and B", tone: good }
          C is answered: { text: "C needs B, and B says no", tone: bad }
  - caption: So a new leader has every acknowledged write. B replicates this write to C.
    look: [read]
    until: read
    picture: { logs: { say: { caught up: entry, read: { tone: good } } } }
changes:
  - instead: "The write reaches B: B refuses C, whose log is behind"
    what: "The write reaches nobody: B and C have equal logs, so B votes for C"
    set: { steps.2.do.rule.to: null }
    answer: Now C is elected, and the write is lost. But A never acknowledged it.
    label:
      timed out: { node: A, name: reply, key: order }
    before:
      look: [read]
      until: read
      picture:
        logs:
          say:
            {
              acknowledged: { tone: good },
              C is answered: "no vote in term {term}",
              caught up: "",
              read: { tone: good },
            }
    proof:
      look: [read]
      picture:
        logs:
          say: { timed out: { tone: bad }, C is answered: "vote in term {term}", read: {} }
    expect:
      - operations: { as: write, outcome: unknown, count: 1 }
      - leader: { is: C }
      - operations: { as: read, values: [], count: 1 }
      - order: [timed out, C is answered, read]
