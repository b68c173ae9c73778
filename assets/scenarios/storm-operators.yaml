# yaml-language-server: $schema=../scenario.schema.json
name: What operators do to a cluster
about: >
  Machines are stopped gracefully and started again, one by one or all at once; disks are lost, clocks too; machines
  never come back, are removed and replaced under their old names. Tombstones are purged after eight seconds, so that a
  node can return with keys whose tombstones are gone. Each run has three of these kinds of fault, so that rare
  combinations occur more often. Nothing that was acknowledged may be missing, whatever the nodes believe of each
  other's writes, and in the end every key can be read and written.
cluster:
  nodes: 4
  n: 3
  r: 2
  w: 2
  replication:
    antiEntropyInterval: 1s
    # No message may take longer than a tombstone lives, and slow-leave delays some by up to 7s.
    tombstoneLifetime: 8s
    hintLifetime: 2s
    conflicts: { last-: last-write-wins, count-: counter, set-: set }
load:
  clients: 4
  rate: 20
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
  kinds: 3
  faults:
    [
      kill,
      pause,
      isolate,
      clock,
      lose-clock,
      stop,
      stop-all,
      stop-several,
      slow-leave,
      lose-disk,
      replace,
      lose-node,
      leave,
      join,
    ]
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
  - operations: { f: put, outcome: ok, at-least: 20 }
  - operations: { client: reader, outcome: ok, count: 8 }
  - explained-reads: unless-lost
  - converged: true
  - settled: true
