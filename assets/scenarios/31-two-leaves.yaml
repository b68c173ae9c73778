# yaml-language-server: $schema=../scenario.schema.json
name: Two leaves
lesson: 31
setting: >
  A leads five nodes. A, B and C reach each other. The other two are leaves: D reaches only B, and E only A. A client
  writes at C six times.
predict: >
  D hears no leader, so its election timer runs out again and again. How often does the term rise?
answer: >
  Never: A stays the leader, and every write is acknowledged.
about: >
  With pre-vote, a node first asks whether it could win, and raises its term only when a majority says yes (Ongaro
  2014, §9.6). D reaches only B, which hears the leader and says no. So D asks for ever, and disturbs nobody. It gets
  no entries either, because only the leader sends them. The next lesson switches pre-vote off.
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
    repeat: { times: 6, every: 500ms }
label:
  the cut: { action: partition }
expect:
  - event: { node: D, type: send, name: PRE_VOTE, peer: B }
  - new-terms: { after: the cut, count: 0 }
  - leader: { is: A }
  - operations: { f: put, outcome: ok, count: 6 }
