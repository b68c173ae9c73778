# yaml-language-server: $schema=../scenario.schema.json
name: A star-shaped partition
lesson: 32
summary: All links fail except those of one follower.
setting: >
  A leads five Raft nodes, with pre-vote and check-quorum. All links have just failed except those of the hub. No
  three nodes all reach each other.
predict: A client writes at the hub. Can the write be acknowledged?
choices: ["No: there is no majority", "Yes: A commits it through the hub", "Yes: the hub takes over"]
right: "Yes: the hub takes over"
answer: A steps down, and the hub is elected. Only the leader has to reach a majority.
about: >
  Raft does not need a majority whose nodes all reach each other. It needs one node that reaches a majority, and here
  that is the hub. But the hub has no reason to campaign while it gets heartbeats from A. With check-quorum, A notices
  that only one node responds, and steps down. Then the timer of the hub runs out, and it wins. Without check-quorum,
  pre-vote protects A from disruption, although A cannot commit. So pre-vote must be combined with check-quorum.
cluster:
  nodes: [A, B, C, D, hub]
  requestTimeout: 5s
  replication:
    consistency: strong
    antiEntropyInterval: 0
steps:
  - do: { transfer: { to: A } }
    show: raft
  - do: { partition: { groups: [[A, hub], [B, hub], [C, hub], [D, hub]], partial: true } }
  - do: { put: { node: hub, key: k, value: new, as: write } }
    background: true
    caption: A client writes at the hub. A and the hub get the entry, but two of five cannot commit it.
    look: [copy]
    until: copy
    picture: { links: { say: { passed on: the write, copy: the entry } } }
  - when: { event: { type: receive, name: PRE_VOTE_REPLY, peer: hub, detail: { granted: false } } }
    do: { note: The hub refuses its pre-vote. }
    caption: B, C and D hear no leader, and ask for pre-votes. The hub still hears A, and refuses them.
    look: [refusal, second refusal, third refusal]
    until: third refusal
    picture:
      { links: { say: { heartbeat: heartbeats, refusal: "no", second refusal: "no", third refusal: "no" } } }
    slides:
      - caption: A steps down, and sends no more heartbeats.
        look: [steps down]
        until: steps down
        picture: { links: { say: { steps down: { text: steps down, tone: bad } } } }
      - caption: The timer of the hub runs out. The hub is elected, and commits the write.
        look: [elected]
        until: answered
        picture: { links: { votes: true } }
  - when: { idle: true }
    do: { note: The client has its answer. }
label:
  the cut: { action: partition }
  passed on: { node: A, type: receive, name: PROPOSE, peer: hub }
  copy: { node: hub, type: receive, name: APPEND, peer: A, key: k }
  heartbeat: { node: hub, type: receive, name: HEARTBEAT, peer: A, after: the cut }
  refusal: { type: receive, name: PRE_VOTE_REPLY, peer: hub, detail: { granted: false } }
  second refusal: { type: receive, name: PRE_VOTE_REPLY, peer: hub, detail: { granted: false }, nth: 2 }
  third refusal: { type: receive, name: PRE_VOTE_REPLY, peer: hub, detail: { granted: false }, nth: 3 }
  steps down: { node: A, name: raft-role, detail: { role: follower }, after: the cut }
  elected: { node: hub, name: raft-role, detail: { role: leader } }
  answered: { node: hub, name: reply, op: put }
expect:
  - leader: { is: hub }
  - operations: { as: write, outcome: ok, count: 1 }
  - order: [the cut, steps down, elected]
picture:
  links:
    places: { A: [0, 0], B: [2, 0], C: [2, 2], D: [0, 2], hub: [1, 1] }
proof:
  asked: [elected, answered]
  look: [elected]
  until: answered
  picture:
    links:
      votes: true
      say:
        steps down: { text: old leader steps down, note: it reaches no majority, tone: bad }
why:
  - caption: A hears from no majority, so it steps down and falls silent. This rule is check-quorum.
    look: [steps down]
    until: steps down
    picture: { links: { say: { steps down: { text: steps down, note: no more heartbeats, tone: bad } } } }
  - caption: Votes and entries go only between the leader and each follower. So the links of the hub suffice.
    look: [elected]
    until: elected
    picture: { links: { votes: true } }
changes:
  - instead: "With check-quorum: a leader without a majority steps down"
    what: "Without check-quorum: the hub hears A, so it calls no election"
    set: { cluster.replication.raft.checkQuorum: false }
    answer: A stays the leader and commits nothing. Its heartbeats keep the hub from taking over.
    before:
      look: [elected]
      picture: { links: { say: { steps down: steps down } } }
    proof:
      look: [answered]
      picture: { links: { say: { heartbeat: { text: heartbeats, tone: bad } } } }
    expect:
      - leader: { is: A }
      - new-terms: { after: the cut, count: 0 }
      - operations: { as: write, outcome: unknown, count: 1 }
      - order: [the cut, refusal, answered]
