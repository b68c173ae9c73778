# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: The side that has missed a join has the higher epoch
about: >
  Restarts raise the epoch of A and B, while J serves on the other side. E knows that, and must refuse their reads.
rarePaths: false
cluster:
  nodes: [A, B, C, D, E]
  n: 5
  r: 3
  w: 3
  replication: { hints: false, readRepair: off, antiEntropyInterval: 0 }
network: { latency: { min: 10ms, max: 10ms } }
steps:
  - do: { rule: { do: hold, message: HANDOVER_DONE, name: reports } }
  - { background: true, do: { add: J } }
  - after: 2s
    do: [{ partition: { groups: [[A, B], [C, D, E, J]] } }, { end-rule: reports }]
  - { after: 2s, do: [{ kill: B }, { restart: B }] }
  - { after: 2s, do: [{ kill: B }, { restart: B }] }
  - { after: 2s, do: [{ kill: B }, { restart: B }] }
  - after: 2s
    do: [{ rule: { do: drop, message: TOPOLOGY } }, { partition: { groups: [[A, B, E], [C, D, J]] } }]
  - { after: 8s, do: { fill: { node: C, keys: 20 } } }
  - do: { get-all: { node: A, keys: 20 } }
expect:
  - fresh-reads: true
  - operations: { f: put, outcome: ok, at-least: 3 }
