name: A storm in which deleted keys are forgotten
about: >
  A key with a named write keeps its tombstone for a day. Here no write has a name, and keys rest for longer than
  tombstones live. So nodes return to a cluster that has forgotten deletions without them.
cluster:
  nodes: 4
  n: 3
  r: 2
  w: 2
  replication:
    antiEntropyInterval: 1s
    tombstoneLifetime: 3s
    hintLifetime: 1s
    conflicts: { last-: last-write-wins, count-: counter, set-: set }
load:
  clients: 4
  rate: 4
  for: 30s
  keys: 2
  prefixes: [k, last-, count-, set-]
  mix: { put: 3, get: 2, delete: 3 }
  contexts: 0.3
storm:
  for: 30s
  every: 1500ms
  longest: 10s
  kinds: 3
  faults: [kill, pause, clock, stop, stop-all, lose-disk, replace, leave, join]
calm: 15s
steps:
  - at: 44s
    when: { settled: true }
    within: 20s
    do:
      - put: { node: node-1, key: left-to-compare, value: v }
      - get-all: { node: node-1, prefix: k, keys: 2, client: reader }
      - get-all: { node: node-1, prefix: last-, keys: 2, client: reader }
      - get-all: { node: node-1, prefix: count-, keys: 2, client: reader }
      - get-all: { node: node-1, prefix: set-, keys: 2, client: reader }
expect:
  - operations: { f: put, outcome: ok, at-least: 2 }
  - operations: { client: reader, outcome: ok, count: 8 }
  - explained-reads: unless-lost
  - converged: true
  - settled: true
