name: Last write wins, a write through a node that cannot learn what its client has read
about: B would stamp the second write below the first, whose clock is ahead. So it refuses until it can ask the others.
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2, replication: { conflicts: { "": last-write-wins } } }
steps:
  - do: [{ clock: { node: A, offset: 60s } }, { isolate: B }]
  - do: { put: { node: A, key: k, value: first } }
  - do: { get: { node: A, key: k, as: seen } }
  - do: { put: { node: B, key: k, value: second, context: seen, w: 1, as: cut off } }
  - do: { heal: all }
  - after: 10s
    do: { put: { node: B, key: k, value: second, context: seen } }
  - do: { get: { node: C, key: k, as: late } }
expect:
  - operations: { as: cut off, outcome: fail, count: 1 }
  - operations: { as: late, outcome: ok, value: second, count: 1 }
