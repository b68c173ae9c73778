name: A confirmation arrives after its sender was evicted
about: >
  A owns k3 again by then, and has the only copy.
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
      - rule: { do: delay, by: 1500ms, message: WANTED }
      - add: B
  - { when: { event: { name: WANTED } }, do: { note: B has confirmed. } }
  - { after: 100ms, do: [{ kill: B }, { remove: B }] }
end: 5s
expect:
  - state: { node: A, key: k3, values: [kept] }
  - explained-reads: true
  - event: { name: WANTED, type: receive }
