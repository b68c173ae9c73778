# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A node joins again before its first join is given up
about: >
  The votes reach A late, when B and C have sent their keys for the second join. The end of the first join must not
  make them write without J.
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
    do:
      - isolate: J
      - rule: { do: drop, message: TOPOLOGY, to: A }
      - rule: { do: hold, message: TOPOLOGY_ACK, to: A, name: votes }
  - after: 8s
    do: [{ rule: { do: drop, message: TOPOLOGY, from: A, name: quiet } }, { heal: cuts }]
  - after: 8s
    do:
      - rule: { do: drop, message: TOPOLOGY, to: J }
      - rule: { do: drop, message: REPLICATE, to: C }
      - end-rule: quiet
      - end-rule: votes
  - { after: 2s, do: { fill: { node: B, keys: 20 } } }
  - do: { end-rule: reports }
  - { after: 3s, do: { partition: { groups: [[A, B], [C, J]] } } }
  - do: { get-all: { node: J, keys: 20 } }
expect:
  - fresh-reads: true
  - operations: { f: put, outcome: ok, at-least: 3 }
