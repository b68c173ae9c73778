name: An acknowledgement arrives two terms later
about: >
  B acknowledges entries of A, which E then replaces. When A leads again and has other entries there, the
  acknowledgement arrives. It must not make a majority of two copies.
cluster:
  nodes: [A, B, C, D, E]
  replication: { consistency: strong, raft: { electionTimeout: 10m, preVote: false } }
steps:
  - do:
      - rule: { do: hold, message: APPEND_ACK, from: B, to: A, name: late }
      - partition: { groups: [[A, B], [C, D, E]] }
      - fill: { node: A, keys: 3 }
  - do: [{ heal: cuts }, { campaign: { node: E } }]
  - { after: 100ms, do: { campaign: { node: A } } }
  - after: 100ms
    do:
      - rule: { do: drop, message: APPEND, from: A, to: B }
      - partition: { groups: [[A, B, C], [D, E]] }
      - put: { node: A, key: k, value: on two disks, as: write }
    background: true
  - { after: 100ms, do: { end-rule: late } }
  - when: { idle: true }
    do: [{ partition: { groups: [[A, C], [B, D, E]] } }, { campaign: { node: E } }]
  - when: { leader: E }
    do: { get: { node: E, key: k } }
  - do: { heal: all }
  - do: { put: { node: E, key: k, value: later } }
  - do: { get: { node: E, key: k } }
expect:
  - check: { model: kv }
  - raft-invariants: hold
  - operations: { as: write, error: timed_out, count: 1 }
