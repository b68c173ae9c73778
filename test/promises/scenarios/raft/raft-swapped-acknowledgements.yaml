name: Two acknowledgements arrive in the other order
about: >
  The leader needs both B and C. The older acknowledgement of B comes last, and no later write makes B answer again.
cluster:
  nodes: [A, B, C, D, E]
  replication: { consistency: strong, raft: { batch: 1, timers: classroom } }
steps:
  - after: 10ms
    do:
      - partition: { groups: [[A, B, C], [D, E]] }
      - rule: { do: hold, message: APPEND_ACK, from: B, nth: 1, name: older }
      - rule: { do: hold, message: APPEND_ACK, from: C, name: C is late }
      - fill: { node: A, keys: 2 }
    background: true
  - { after: 10ms, do: { end-rule: older } }
  - { after: 10ms, do: { end-rule: C is late } }
expect:
  - operations: { f: put, outcome: ok, count: 2 }
