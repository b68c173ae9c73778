name: A node cleans up before and after an adoption of zones
about: >
  With zones, A owns keys again that it has dropped without them. Its second cleanup must not allow its old name for
  these keys, because the resync may have missed its earlier writes.
cluster:
  nodes: [A, B]
  zones: { a: [A, B], c: [C, D] }
  zoneAware: false
  n: 2
  r: 2
  w: 1
  replication: { autoCleanup: true, antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do: [{ fill: { node: A, keys: 40, value: first } }, { add: C }, { add: D }]
  - {
      after: 10s,
      do: [{ kill: A }, { kill: B }, { kill: C }, { kill: D }, { settings: { zoneAware: true } }],
    }
  - do: [{ restart: A }, { restart: B }, { restart: C }, { restart: D }]
  - { when: { event: { node: A, name: cleaned-up } }, do: { note: A has cleaned up with zones. } }
  - { after: 1s, do: { fill: { node: A, keys: 40, value: second } } }
expect:
  - event: { node: A, name: new-actor, count: 1 }
  - explained-reads: true
