name: A storm in which two owners lose their disks together
about: >
  Every write is on three disks, so one copy is left. A put needs all its owners, so in some runs hardly any succeeds.
cluster:
  nodes: 4
  n: 3
  r: 2
  w: 3
  replication:
    antiEntropyInterval: 1s
    tombstoneLifetime: 4s
    hintLifetime: 2s
    conflicts: { last-: last-write-wins, count-: counter, set-: set }
load:
  clients: 4
  rate: 8
  for: 30s
  keys: 2
  prefixes: [k, last-, count-, set-]
  mix: { put: 3, get: 2, delete: 1 }
  contexts: 0.3
  retries: 0.2
storm:
  for: 30s
  every: 1500ms
  longest: 10s
  faults: [lose-disk, replace, stop-all, kill]
calm: 15s
steps:
  - at: 44s
    when: { settled: true }
    within: 20s
    do:
      - get-all: { node: node-1, prefix: k, keys: 2, client: reader }
      - get-all: { node: node-1, prefix: last-, keys: 2, client: reader }
      - get-all: { node: node-1, prefix: count-, keys: 2, client: reader }
      - get-all: { node: node-1, prefix: set-, keys: 2, client: reader }
expect:
  - operations: { f: put, outcome: ok, at-least: 1 }
  - operations: { client: reader, outcome: ok, count: 8 }
  - explained-reads: true
  - converged: true
  - settled: true
