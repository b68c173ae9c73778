# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: An owner that saw the joiner enter is asked to give it up
about: >
  J serves because B has heard that it enters. If B then followed A, both would read from the old owners.
rarePaths: false
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  replication: { hints: false, readRepair: off, antiEntropyInterval: 0 }
network: { latency: { min: 10ms, max: 10ms } }
steps:
  - do: { rule: { do: hold, message: HANDOVER_DONE, name: reports } }
  - { background: true, do: { add: J } }
  - after: 2s
    do: [{ rule: { do: drop, message: TOPOLOGY, to: A } }, { end-rule: reports }]
  - { after: 100ms, do: { partition: { groups: [[A, B], [C, J]] } } }
  - { after: 8s, do: { fill: { node: C, keys: 20 } } }
  - do: { get-all: { node: A, keys: 20 } }
expect:
  - fresh-reads: true
  - operations: { f: put, outcome: ok, at-least: 3 }
