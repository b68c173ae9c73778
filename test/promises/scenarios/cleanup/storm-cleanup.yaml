name: A storm in the middle of cleanups
about: >
  Nodes join, leave and are evicted, and the others clean up as soon as they may. Confirmations are slow, so that cuts,
  kills, power cuts and writes fall between an offer and its drop. Nodes write keys that they have cleaned up,
  clients make siblings, and tombstones are purged meanwhile. Nothing that was acknowledged may be missing.
cluster:
  nodes: 5
  n: 3
  r: 2
  w: 2
  requestTimeout: 500ms
  replication:
    autoCleanup: true
    antiEntropyInterval: 2s
    tombstoneLifetime: 8s
    hintLifetime: 6s
    conflicts: { count-: counter }
load:
  clients: 4
  rate: 15
  for: 16s
  keys: 6
  prefixes: [k, count-]
  mix: { put: 4, get: 2, delete: 1 }
  contexts: 0.5
  retries: 0.1
storm:
  for: 16s
  every: 800ms
  longest: 4s
  kinds: 6
  faults:
    [
      join,
      leave,
      stop,
      replace,
      lose-node,
      lose-disk,
      kill,
      tear,
      partition,
      isolate,
      one-way,
      duplicate,
      reorder,
    ]
calm: 12s
steps:
  - do:
      - rule: { do: delay, by: 300ms, message: WANTED }
expect:
  - operations: { f: put, outcome: ok, at-least: 20 }
  - explained-reads: unless-lost
  - converged: true
  - settled: true
