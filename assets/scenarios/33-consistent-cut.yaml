# yaml-language-server: $schema=../scenario.schema.json
name: A consistent cut
lesson: 33
summary: A snapshot of a cluster that keeps working.
setting: >
  A tells everybody to save their state for a snapshot, but its messages do not reach C. B saves its state, and then
  pays C.
predict: Can the snapshot show a payment that C has received, but B has not sent?
choices:
  ["Yes, because C saves late", "No, C saves before it takes the payment", "No, the payment is refused"]
right: No, C saves before it takes the payment
answer: The payment tells C of the snapshot, so C saves its state first.
about: >
  Nodes cannot all save their state at the same moment, and they need not. A cut is consistent when it has no receive
  without its send. So every message carries the number of its sender's last snapshot, and a node that sees a newer
  one saves first (Lai and Yang, 1987). An arrow may begin before the cut and end behind it, but never the other way
  round.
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
    caption: A and B save their state. C has not heard of the snapshot.
    look: [A cuts, B cuts]
  - do: { tell: { node: B, to: C, text: payment } }
    caption: B sends C a payment.
    look: [B pays]
    until: B pays
  - when: { event: { node: C, type: receive, name: TELL } }
    do: { note: The payment is behind the cut at both ends. }
label:
  A cuts: { node: A, name: snapshot-cut }
  B cuts: { node: B, name: snapshot-cut }
  B pays: { node: B, type: send, name: TELL }
  C cuts: { node: C, name: snapshot-cut }
  C is paid: { node: C, type: receive, name: TELL }
expect:
  - operations: { as: snapshot, outcome: ok, count: 1 }
  - order: [B cuts, C cuts, C is paid]
  - consistent-cuts: true
picture:
  diagram:
    only: [B pays]
    hide: [{ name: link }]
    roles: false
    say:
      A cuts: saves
      B cuts: saves
      C cuts: saves
      B pays: { text: pays, note: marked “after the snapshot” }
proof:
  look: [C cuts, C is paid]
  picture:
    diagram:
      cut: [A cuts, B cuts, C cuts]
      say: { C cuts: { text: sees the mark and saves first, note: "else money is received but never sent" } }
why:
  - caption: If C saved after the payment, the snapshot would hold money that nobody has sent.
    look: [C is paid]
    picture:
      {
        diagram:
          { cut: [A cuts, B cuts, C is paid], say: { C cuts: "", B pays: { text: payment, on: message } } },
      }
changes:
  - instead: "B pays after it has saved: the payment makes C save first, so neither end is inside"
    what: "B pays before the snapshot: both ends are inside"
    set:
      steps.3.do: [{ tell: { node: B, to: C, text: payment } }, { cluster-snapshot: { node: B } }]
      steps.4.do: { note: C hears of the snapshot by gossip. }
      steps.5.when.event: { node: C, name: snapshot-cut }
    answer: Both cuts are consistent. The snapshot has both ends of the payment, or neither.
    before: &cut
      look: [C is paid]
      picture: { diagram: { cut: [A cuts, B cuts, C cuts], say: { B pays: { text: payment, on: message } } } }
    proof: *cut
    expect:
      - order: [C is paid, C cuts]
      - consistent-cuts: true
