# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A machine is taken out while nobody runs
about: >
  D dies for good when the others are down as well, so nobody can be told that it will not return. They hear of it when they
  start. Else B, which has lost its disk since, would wait for D for ever.
cluster:
  nodes: [A, B, C, D]
  n: 3
  r: 2
  w: 2
steps:
  - do: { fill: { node: A, keys: 20, value: kept } }
  - do: [{ kill: A }, { kill: B }, { kill: C }, { kill: D }]
  - do: { remove: D }
  - do: [{ restart: A }, { restart: B }, { restart: C }]
  - when: { settled: [A, B, C] }
    within: 30s
    do: [{ kill: B }, { wipe: B }, { restart: B }]
  - when: { settled: [A, B, C] }
    within: 30s
    do: { get-all: { node: B, keys: 20, client: reader } }
expect:
  - operations: { client: reader, outcome: ok, value: kept, count: 20 }
  - settled: true
  - converged: true
  - explained-reads: true
