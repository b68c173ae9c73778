name: A leave is slow to end after its handover
about: >
  A holds k3 for seconds before it owns it. Its present owner would confirm it.
cluster:
  nodes: [A, B]
  n: 1
  r: 1
  w: 1
  requestTimeout: 2s
  replication: { autoCleanup: true, antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do:
      - put: { node: A, key: k3, value: kept }
      - rule: { do: delay, by: 4s, message: TOPOLOGY_ACK }
      - stop: B
end: 2s
expect:
  - state: { node: A, key: k3, values: [kept] }
  - explained-reads: true
