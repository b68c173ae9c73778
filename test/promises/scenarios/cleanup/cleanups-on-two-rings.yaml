name: A node cleans up on two rings, and owns a key of the first cleanup on the second
about: >
  B is evicted with the only copy of k13. A then cleans up for C, and writes k13. When the disk of B turns
  up again, both writes must stand.
cluster:
  nodes: [A]
  n: 1
  r: 1
  w: 1
  requestTimeout: 2s
  replication: { autoCleanup: true, antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do: [{ put: { node: A, key: k13, value: first } }, { put: { node: A, key: k2, value: v } }, { add: B }]
  - when: { event: { name: cleaned-up } }
    do: [{ snapshot: with k13 }, { kill: B }, { remove: B }]
  - { when: { settled: true }, do: { add: C } }
  - when: { event: { name: cleaned-up } }
    do: [{ put: { node: A, key: k13, value: second, context: blind } }, { add: B }]
  - { when: { settled: true }, do: [{ kill: B }, { old-disk: { node: B, of: with k13 } }, { restart: B }] }
end: 10s
expect:
  - state: { node: B, key: k13, values: [first, second] }
