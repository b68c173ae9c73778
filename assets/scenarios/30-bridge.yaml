# yaml-language-server: $schema=../scenario.schema.json
name: The bridge
lesson: 30
summary: The leader keeps one link, to a node that the others need.
setting: >
  A leads five Raft nodes, with pre-vote and check-quorum. Most links have just failed. A reaches only B, the bridge.
  B, C and D reach each other, and E reaches nobody.
predict: A client writes at C. Is the write acknowledged during the partition?
choices: ["Yes: B passes it on to A", "Yes: a new leader commits it", "No: B stays loyal to A"]
right: "Yes: a new leader commits it"
answer: A steps down, because no majority responds. Then the others can elect a leader, which commits the write.
about: >
  With pre-vote, a node that hears a leader supports no other candidate. So B refuses C and D at first, although A
  cannot commit anything with B alone. Check-quorum ends this: a leader that has heard from no majority for two election
  timeouts steps down. It must then fall completely silent, because any message of a leader would keep B loyal. The
  write waits at C, and goes to the new leader. All this takes less than 1.5 seconds.
cluster:
  nodes: [A, B, C, D, E]
  requestTimeout: 5s
  replication:
    consistency: strong
    antiEntropyInterval: 0
steps:
  - do: { transfer: { to: A } }
    show: raft
  - do: { partition: { groups: [[A, B], [B, C, D]], partial: true } }
  - do: { put: { node: C, key: k, value: new, as: write } }
    background: true
    caption: A client writes at C. The write waits, because C does not reach the leader.
    until: write
  - when: { event: { type: receive, name: PRE_VOTE_REPLY, peer: B, detail: { granted: false } } }
    do: { note: B refuses its pre-vote. }
    caption: C and D hear no leader. Whoever asks B for a pre-vote is refused, because B still hears A.
    look: [refusal, second refusal]
    until: second refusal
    picture:
      links:
        say:
          heartbeat: heartbeats
          D times out: hears no leader
          C times out: hears no leader
          refusal: &no { text: "no", tone: bad }
          second refusal: *no
    slides:
      - caption: A steps down, and sends no more heartbeats.
        look: [steps down]
        until: steps down
        picture:
          { links: { say: { D times out: hears no leader, steps down: { text: steps down, tone: bad } } } }
      - caption: Now B hears no leader either, and a new one is elected.
        look: [elected]
        until: elected
        picture: { links: { votes: true } }
      - caption: The new leader commits the write, and the client is told “ok”.
        look: [answered]
        until: answered
        picture: { links: { say: { answered: { text: "write: ok", tone: good } } } }
  - when: { idle: true }
    do: { note: The client has its answer. }
label:
  the cut: { action: partition }
  write: { node: C, name: request, op: put }
  heartbeat: { node: B, type: receive, name: HEARTBEAT, peer: A, after: the cut }
  refusal: { type: receive, name: PRE_VOTE_REPLY, peer: B, detail: { granted: false } }
  second refusal: { type: receive, name: PRE_VOTE_REPLY, peer: B, detail: { granted: false }, nth: 2 }
  C times out: { node: C, name: raft-role, detail: { role: pre-candidate }, after: the cut }
  D times out: { node: D, name: raft-role, detail: { role: pre-candidate }, after: the cut }
  steps down: { node: A, name: raft-role, detail: { role: follower }, after: the cut }
  elected: { name: raft-role, detail: { role: leader }, after: the cut }
  answered: { node: C, name: reply, op: put }
expect:
  - leader: { is: [B, C, D] }
  - next-write: { after: the cut, within: 1500ms }
  - order: [the cut, steps down, elected]
picture:
  links:
    places: { A: [0, 1], B: [6, 1], C: [10, 0], D: [10, 4], E: [2, 4] }
proof:
  asked: [elected, answered]
  look: [steps down]
  until: answered
  picture:
    links:
      votes: true
      say:
        steps down: { text: old leader steps down, note: no majority answers it, tone: bad }
        answered: { text: "write: ok", tone: good }
why:
  - caption: This rule is check-quorum. A leader that hears from no majority steps down, and falls silent.
    look: [steps down]
    until: steps down
    picture:
      {
        links:
          {
            say:
              {
                D times out: hears no leader,
                steps down: { text: steps down, note: no more heartbeats, tone: bad },
              },
          },
      }
  - caption: Without heartbeats, B is free to take part in an election. B, C and D are a majority.
    look: [elected]
    until: elected
    picture: { links: { votes: true } }
changes:
  - instead: "With check-quorum: a leader without a majority steps down"
    what: "Without check-quorum: B still hears A, so it votes for nobody"
    set: { cluster.replication.raft.checkQuorum: false }
    answer: A stays the leader and keeps B loyal. Nothing is committed during the partition.
    before:
      look: [steps down]
      picture: { links: { say: { steps down: steps down } } }
    proof:
      look: [refusal]
      picture: { links: { say: { heartbeat: heartbeats, refusal: *no, second refusal: *no } } }
    expect:
      - leader: { is: A }
      - order: [the cut, refusal, answered]
      - operations: { as: write, outcome: ok, count: 0 }
