name: A leader is elected although a flush takes longer than the election timeout
about: The leader is restarted once. Eventual writes go on, and each takes well under the request timeout.
cluster: { nodes: [A, B, C], replication: { consistency: strong } }
steps:
  - do: { transfer: { to: A } }
  - do:
      [
        { disk: { node: A, slow: 300ms } },
        { disk: { node: B, slow: 300ms } },
        { disk: { node: C, slow: 300ms } },
      ]
  - do: [{ kill: A }, { restart: A }]
  - { after: 15s, do: { put: { node: B, key: k, value: v, as: strong } } }
  - do: { put: { node: B, key: k, value: v, as: eventual, consistency: eventual } }
expect:
  - operations: { as: eventual, outcome: ok, count: 1 }
  - operations: { as: strong, outcome: ok, count: 1 }
