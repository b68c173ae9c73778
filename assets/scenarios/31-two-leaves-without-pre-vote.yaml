# yaml-language-server: $schema=../scenario.schema.json
name: Two leaves, without pre-vote
lesson: 31
setting: >
  The same network: A, B and C reach each other, D reaches only B, and E only A. One setting differs: a node that
  hears no leader raises its term at once.
predict: >
  D and E can never win an election. Does the group find a leader that stays?
answer: >
  No: every leader is out of reach of one leaf, and that leaf deposes it.
about: >
  D asks B for a vote in a higher term. B takes that term, and its next response tells A that its term is over. If B
  wins the election, E hears no leader and does the same through A. If C wins, both do. Nothing is lost, but writes
  get through only between the elections. A majority with perfect links is not enough for plain Raft to keep a leader.
cluster:
  nodes: [A, B, C, D, E]
  requestTimeout: 5s
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { preVote: false }
steps:
  - do: { transfer: { to: A } }
    show: raft
  - do: { partition: { groups: [[A, B, C], [B, D], [A, E]], partial: true } }
  - do: { put: { node: C, key: k, value: new } }
    repeat: { times: 6, every: 500ms }
label:
  the cut: { action: partition }
expect:
  - new-terms: { after: the cut, at-least: 4 }
