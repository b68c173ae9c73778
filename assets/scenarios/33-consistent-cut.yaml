# yaml-language-server: $schema=../scenario.schema.json
name: Snapshots and cuts
lesson: 33
summary: A snapshot of a cluster that keeps working.
setting: >
  B has asked the leader A for a snapshot. A tells B to save its state, but cannot reach C. B saves, and then
  pays C. Every message says whether its sender has saved.
predict: Can the snapshot show a payment that C has received, but B has not sent?
choices:
  ["Yes, because C saves late", "No, C saves before it takes the payment", "No, the payment is refused"]
right: No, C saves before it takes the payment
answer: The payment tells C of the snapshot, so C saves its state first.
about: >
  Nodes cannot all save their state at the same moment, and they need not. A cut is consistent when it has no receive
  without its send. So every message carries the number of its sender's last snapshot, and a node that sees a newer
  one saves first (Lai and Yang, 1987). An arrow may begin before the cut and end after it, but never the other way
  round. Before the first slide, B has asked the leader A for the snapshot, and Raft has committed that request.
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
    caption: A tells B to save its state, and saves its own. C hears nothing of the snapshot.
    look: [A cuts, B cuts]
  - do: { tell: { node: B, to: C, text: payment } }
    caption: B sends C a payment.
    look: [B pays]
    until: B pays
  - when: { event: { node: C, type: receive, name: TELL } }
    do: { note: The payment is behind the cut at both ends. }
    caption: The payment arrives. C saves its state, and then takes the payment.
    look: [C cuts, C is paid]
label:
  A cuts: { node: A, name: snapshot-cut }
  B cuts: { node: B, name: snapshot-cut }
  request: { node: B, name: raft-request }
  entry: { node: B, type: receive, name: APPEND, after: request }
  B hears: { node: B, type: receive, name: COMMIT, after: entry }
  B pays: { node: B, type: send, name: TELL }
  C cuts: { node: C, name: snapshot-cut }
  C is paid: { node: C, type: receive, name: TELL }
expect:
  - operations: { as: snapshot, outcome: ok, count: 1 }
  - order: [B cuts, C cuts, C is paid]
  - consistent-cuts: true
picture:
  diagram:
    from: A cuts
    only: [B pays]
    hide: [{ name: link }]
    words: { PROPOSE: "", APPEND: "", APPEND_ACK: "", raft-request: snapshot, snapshot-cut: saves }
    roles: false
    say:
      A cuts: saves
      B cuts: saves
      B hears: { text: save now, on: message }
      C cuts: saves
      B pays: { text: pays, note: marked “after the snapshot” }
proof:
  look: [C cuts, C is paid]
  picture:
    diagram:
      cut: [A cuts, B cuts, C cuts]
      say: { C cuts: { text: saves first, note: because of the mark } }
why:
  - caption: If C saved after the payment, the snapshot would have the money both at B and at C.
    look: [C is paid]
    picture:
      diagram:
        cut: [A cuts, B cuts, C is paid]
        say: { C cuts: "", C is paid: if C took it before saving, B pays: { text: payment, on: message } }
changes:
  - instead: "B pays after it has saved: the payment makes C save first, so neither end is inside"
    what: "B pays before the snapshot: both ends are inside"
    set:
      steps.3.do: [{ tell: { node: B, to: C, text: payment } }, { cluster-snapshot: { node: B } }]
      steps.4.do: { note: C hears of the snapshot by gossip. }
      steps.5.when.event: { node: C, name: snapshot-cut }
    label:
      C hears: { node: C, type: receive, after: C cuts }
    answer: Both cuts are consistent. Neither has a payment that is received but not sent.
    before:
      look: [C is paid]
      picture:
        diagram:
          from: request
          cut: [A cuts, B cuts, C cuts]
          say: { request: &request asks for a snapshot, B pays: &payment { text: payment, on: message } }
    proof:
      look: [C is paid]
      picture:
        diagram:
          from: B pays
          cut: [A cuts, B cuts, C cuts]
          say: { request: *request, B pays: *payment, C hears: { text: marked, on: message } }
    expect:
      - order: [C is paid, C cuts]
      - consistent-cuts: true
