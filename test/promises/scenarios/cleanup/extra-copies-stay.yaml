name: A client has asked for more copies than N
about: >
  A is the second replica of k1 and k2. It gets k2 only as a hint, which does not say so. Then D takes k1
  over, and does not know of the second copy. Only the ordinary key k9 is cleaned up.
cluster:
  nodes: [A, B, C]
  n: 1
  r: 1
  w: 1
  requestTimeout: 2s
  replication: { autoCleanup: true, antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do:
      - put: { node: C, key: k1, value: old, n: 2, w: 2 }
      - put: { node: C, key: k9, value: v }
      - kill: A
      - put: { node: C, key: k1, value: v, n: 2, w: 1 }
      - put: { node: C, key: k2, value: v, n: 2, w: 1 }
      - rule: { do: drop, message: OFFER, name: early }
      - restart: A
  - { after: 6s, do: { add: D } }
  - { when: { settled: true }, do: [{ restart: A }, { end-rule: early }] }
end: 15s
expect:
  - state: { node: A, key: k1, values: [v] }
  - state: { node: A, key: k2, values: [v] }
  - state: { node: C, key: k9, values: [] }
