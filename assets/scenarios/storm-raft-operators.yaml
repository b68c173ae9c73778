# yaml-language-server: $schema=../scenario.schema.json
name: What operators do to Raft groups
about: >
  Two Raft groups with three voters each serve reads under a lease, while wall clocks jump. Nodes join, leave and are
  stopped, disks rot or are lost, and machines never come back. Each run has seven of these kinds of fault. Eventual
  keys are written beside the strong ones. The strong keys must be linearizable, and after the storm every node must
  become a member of both groups again.
cluster:
  nodes: 4
  virtualNodes: 2
  membership: { probeInterval: 1000 }
  replication:
    consistency: { k: strong, m: strong }
    antiEntropyInterval: 0
    raft: { voters: 3, splits: [m], reads: lease, keptEntries: 4, electionTimeout: 400ms }
load:
  clients: 10
  rate: 12
  for: 6s
  keys: 1
  prefixes: [k, m, eventual-]
  mix: { put: 3, get: 5, delete: 1, cas: 1 }
  retries: 0.3
storm:
  for: 6s
  every: 150ms
  longest: 1500ms
  kinds: 7
  faults:
    [
      clock,
      lose-clock,
      join,
      leave,
      stop,
      stop-all,
      stop-several,
      slow-leave,
      settings,
      lose-disk,
      rot,
      replace,
      lose-node,
      partition,
      kill-leader,
      pause-leader,
      isolate-leader,
      transfer,
      voters,
    ]
steps:
  - when: { calm: true }
    within: 30s
    do: { note: The storm is over. }
  - after: 1s
    when: { idle: true }
    do: { note: All clients have their answers. }
  - when: { caught-up: true }
    within: 5s
    do:
      - get-all: { node: node-1, prefix: k, keys: 1, client: last }
      - get-all: { node: node-1, prefix: m, keys: 1, client: last }
      - put: { node: node-1, key: k1, value: end, client: last }
      - put: { node: node-1, key: m1, value: end, client: last }
expect:
  - raft-invariants: hold
  - check: { model: kv, only: strong }
  - operations: { client: last, outcome: ok, count: 4 }
