# yaml-language-server: $schema=../scenario.schema.json
name: Two leaves
lesson: 31
summary: One node hears no leader, and keeps timing out.
setting: >
  A leads five Raft nodes, with pre-vote. Half the links have failed, and two nodes are leaves: D reaches only B, and E
  only A.
predict: The election timer of D runs out again and again. How often does the term rise?
choices: [Never, Once, At each timeout]
right: Never
answer: The term never rises. D first asks for pre-votes, and never gets a majority.
about: >
  With pre-vote, a node first asks whether it could win, and raises its term only when a majority says yes (Ongaro 2014,
  §9.6). D reaches only B, which hears the leader and says no. So D asks for ever, and disturbs nobody. It gets no
  entries either, because only the leader sends them. Without pre-vote, B takes the higher term of D, and its next
  response tells A that its term is over. If B wins the election, E hears no leader and does the same through A. So a
  majority with perfect links is not enough for plain Raft to keep a leader.
cluster:
  nodes: [A, B, C, D, E]
  requestTimeout: 5s
  replication:
    consistency: strong
    antiEntropyInterval: 0
steps:
  - do: { transfer: { to: A } }
    show: raft
  - do: { partition: { groups: [[A, B, C], [B, D], [A, E]], partial: true } }
  - do: { put: { node: C, key: k, value: new } }
    caption: A client writes at C. The leader reaches a majority, so the write is committed.
    until: first write
  - after: 500ms
    do: { put: { node: C, key: k, value: new } }
    repeat: { times: 5, every: 500ms }
    caption: D gets no heartbeats, so its election timer runs out.
    look: [timeout]
    until: timeout
    picture: { links: { say: { timeout: { text: timeout, note: D hears no leader } } } }
    slides:
      - caption: D asks B for a pre-vote, and B says no. The same happens at each timeout.
        look: [refusal]
        until: refusal
        picture: { links: { say: { question: "pre-vote?", refusal: "no" } } }
label:
  the cut: { action: partition }
  first write: { node: C, name: reply, op: put }
  last write: { node: C, name: reply, op: put, nth: 6 }
  heartbeat: { node: B, type: receive, name: HEARTBEAT, peer: A, after: the cut }
  timeout: { node: D, name: raft-role, detail: { role: pre-candidate } }
  question: { node: B, type: receive, name: PRE_VOTE, peer: D }
  refusal: { node: D, type: receive, name: PRE_VOTE_REPLY, peer: B, detail: { granted: false } }
expect:
  - event: { node: D, type: receive, name: PRE_VOTE_REPLY, peer: B, detail: { granted: false }, at-least: 3 }
  - new-terms: { after: the cut, count: 0 }
  - leader: { is: A }
  - operations: { f: put, outcome: ok, count: 6 }
picture:
  links:
    places: { A: [0, 0], B: [5, 0], C: [3, 3], D: [10, 2], E: [0, 3] }
proof:
  look: [refusal]
  until: last write
  picture:
    links:
      say:
        question: "pre-vote?"
        refusal: { text: refused, note: B hears the leader, tone: good }
        timeout: { text: keeps timing out, note: but stays in term 1 }
why:
  - caption: A pre-vote only asks whether D could win. The question changes no term.
    look: [question]
    until: question
    picture: { links: { say: { question: "could I win?" } } }
  - caption: B still gets heartbeats, so it says no. Even with its yes, D would have only two of five.
    look: [heartbeat]
    picture: { links: { say: { heartbeat: heartbeats, refusal: "no" } } }
changes:
  - instead: "With pre-vote: D asks first, and B still hears the leader"
    what: "Without pre-vote: D times out and raises its term"
    set: { cluster.replication.raft.preVote: false }
    answer: The higher term of D passes through B, and deposes A.
    label:
      D disturbs: { node: B, type: receive, name: VOTE, peer: D }
      A is told: { node: A, type: receive, name: STALE_TERM, peer: B }
      A is deposed: { node: A, name: raft-role, after: the cut }
    before:
      look: [refusal]
      until: refusal
      picture: { links: { say: { refusal: { text: "no", tone: good } } } }
    proof:
      look: [D disturbs, A is told, A is deposed]
      until: A is deposed
      picture:
        links:
          say:
            D disturbs: { text: "term {term}", tone: bad }
            A is told: { text: "term {term}", tone: bad }
            A is deposed: { text: deposed, tone: bad }
    expect:
      - new-terms: { after: the cut, at-least: 4 }
      - order: [the cut, D disturbs, A is told, A is deposed]
  - instead: "With pre-vote: to the end of the run"
    what: "Without pre-vote: to the end of the run"
    set: { cluster.replication.raft.preVote: false }
    answer: No leader lasts. Whoever leads, D or E has no link to it, and raises the term.
    label:
      replaced: { name: raft-role, detail: { role: leader }, after: the cut }
    before: { until: last write }
    proof: { look: [replaced] }
    expect:
      - new-terms: { after: the cut, at-least: 4 }
      - order: [the cut, replaced]
