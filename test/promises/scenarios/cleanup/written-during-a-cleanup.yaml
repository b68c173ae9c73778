name: A key is written between its offer and the confirmation
about: >
  A stands in for B and acknowledges a write whose hint expires. The confirmation is for the earlier state.
cluster:
  nodes: [A]
  n: 1
  r: 1
  w: 1
  requestTimeout: 10s
  replication: { autoCleanup: true, antiEntropyInterval: 0, hintLifetime: 1s }
rarePaths: false
steps:
  - do:
      - put: { node: A, key: k3, value: old }
      - rule: { do: hold, message: WANTED, name: confirmation }
      - rule: { do: drop, message: HINTS }
      - add: B
  - { when: { event: { name: WANTED } }, within: 20s, do: { isolate: B } }
  - when: { event: { node: A, about: B, status: dead } }
    do: [{ put: { node: A, key: k3, value: new, sloppy: true } }, { heal: cuts }, { end-rule: confirmation }]
end: 60s
expect:
  - state: { node: B, key: k3, values: [new] }
  - state: { node: A, key: k3, values: [] }
  - explained-reads: true
