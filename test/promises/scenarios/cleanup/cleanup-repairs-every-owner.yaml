name: The last copy is the one that a cleanup has made
about: >
  B and C acknowledge k1, and A misses it. D takes the key over from B. A is slow to answer, but B must
  bring it the write before it drops its copy, because then the disks of C and D are lost.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  requestTimeout: 2s
  replication: { autoCleanup: true, antiEntropyInterval: 0, hints: false }
rarePaths: false
steps:
  - do:
      - rule: { do: drop, message: REPLICATE, to: A }
      - rule: { do: delay, by: 500ms, message: OFFER, to: A }
      - put: { node: B, key: k1, value: kept }
      - add: D
  - when: { event: { node: B, name: cleaned-up } }
    do: [{ kill: C }, { kill: D }, { wipe: C }, { wipe: D }, { restart: C }, { restart: D }]
end: 5s
expect:
  - state: { node: B, key: k1, values: [] }
  - explained-reads: true
