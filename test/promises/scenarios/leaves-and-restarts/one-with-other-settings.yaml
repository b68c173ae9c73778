# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: One node is started with another number of places on the ring
about: >
  E counts the owners of a key by another ring. Nobody speaks with it until it is started like the others; what it held and what it
  missed come together then.
cluster:
  nodes: [A, B, C, D, E]
  n: 3
  r: 2
  w: 2
  replication: { antiEntropyInterval: 1s }
steps:
  - do: { fill: { node: A, keys: 40, value: first } }
  - when: { idle: true }
    do: [{ kill: E }, { settings: { node: E, virtualNodes: 20 } }, { restart: E }]
  - after: 20s
    do: { fill: { node: B, keys: 40, value: second } }
  - when: { idle: true }
    do: { get-all: { node: C, keys: 40, client: meanwhile } }
  - do: [{ kill: E }, { settings: { node: E, virtualNodes: 150 } }, { restart: E }]
  - when: { settled: true }
    within: 60s
    do: { note: E is back. }
  - after: 10s
    do: { get-all: { node: E, keys: 40, client: reader } }
expect:
  - operations: { client: meanwhile, outcome: ok, value: second, count: 40 }
  - operations: { client: reader, outcome: ok, value: second, count: 40 }
  - converged: true
  - settled: true
