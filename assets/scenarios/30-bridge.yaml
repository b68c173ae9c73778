# yaml-language-server: $schema=../scenario.schema.json
name: The bridge
lesson: 30
setting: >
  A leads five nodes. Then most links fail. B, C and D still reach each other. A reaches only B, the bridge, and E
  reaches nobody. A client writes at C.
predict: >
  C and D need the vote of B, but B still gets heartbeats from A. Is the write acknowledged while the cut lasts?
answer: >
  Yes, within 1.5 seconds: A steps down, and then B, C and D elect a leader.
about: >
  With pre-vote, a node that hears a leader supports no other candidate. So B refuses C and D at first, although A
  cannot commit anything with B alone. Check-quorum ends this: a leader that no majority has answered for two election
  timeouts steps down. It must then fall completely silent, because any message of a leader would keep B loyal. The
  write waits at C, and goes to the new leader.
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
  - do: { put: { node: C, key: k, value: new } }
label:
  the cut: { action: partition }
expect:
  - leader: { is: [B, C, D] }
  - next-write: { after: the cut, within: 1500ms }
