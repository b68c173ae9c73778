name: An owner confirms a key, and then hands it back
about: >
  B begins to leave. Its handover reaches A first, then its earlier confirmation, and last the news of the
  leave.
cluster:
  nodes: [A]
  n: 1
  r: 1
  w: 1
  requestTimeout: 2s
  replication: { autoCleanup: true, antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do:
      - put: { node: A, key: k3, value: kept }
      - rule: { do: delay, by: 1s, message: WANTED }
      - add: B
  - { when: { event: { name: WANTED } }, do: { rule: { do: drop, message: TOPOLOGY, name: news } } }
  - { background: true, do: { stop: B } }
  - { after: 1500ms, do: { end-rule: news } }
end: 5s
expect:
  - state: { node: A, key: k3, values: [kept] }
  - explained-reads: true
