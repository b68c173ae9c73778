# yaml-language-server: $schema=../scenario.schema.json
name: A consistent cut
lesson: 33
setting: >
  A leads three nodes, but its messages do not reach C. The cluster takes a snapshot, and A and B save their state.
  Then B sends C a payment.
predict: >
  C never hears from the leader. Can its part of the snapshot show a payment that B's part has not sent?
answer: >
  No: the first message from behind B's cut makes C cut, before C handles it.
about: >
  Nodes cannot all save their state at the same moment, and they need not. A cut is consistent when it has no receive
  without its send. So every message carries the epoch of its sender's last cut, and a node that sees a newer epoch
  cuts first (Lai and Yang, 1987). On the timeline the cut is a bent line. An arrow may begin before the line and end
  after it, but never the other way round.
cluster:
  nodes: [A, B, C]
  requestTimeout: 5s
  replication:
    antiEntropyInterval: 0
    raft: { electionTimeout: 10m, preVote: false }
steps:
  - do: { transfer: { to: A } }
  - do:
      - link: { latency: { min: 20ms, max: 30ms } }
      - cut: { from: A, to: C }
  - do: { cluster-snapshot: { node: B, as: snapshot } }
  - do: { tell: { node: B, to: C, text: payment } }
  - when: { event: { node: C, type: receive, name: TELL } }
    do: { note: The payment is behind the cut at both ends. }
label:
  B cuts: { node: B, name: snapshot-cut }
  C cuts: { node: C, name: snapshot-cut }
  C is paid: { node: C, type: receive, name: TELL }
expect:
  - operations: { as: snapshot, outcome: ok, count: 1 }
  - order: [B cuts, C cuts, C is paid]
  - consistent-cuts: true
