name: A handover arrives long before the news of its leave
about: >
  A takes k3 for a key to clean up. B knows another ring, and must not confirm.
cluster:
  nodes: [A, B]
  n: 1
  r: 1
  w: 1
  requestTimeout: 2s
  replication: { autoCleanup: true, antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do: [{ put: { node: A, key: k3, value: kept } }, { rule: { do: drop, message: TOPOLOGY, name: news } }]
  - { background: true, do: { stop: B } }
  - { after: 4s, do: { end-rule: news } }
end: 5s
expect:
  - state: { node: A, key: k3, values: [kept] }
  - explained-reads: true
  - event: { name: OFFER }
