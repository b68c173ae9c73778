# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: All are stopped, and started with other copies and another ring
about: >
  Five copies become three, and then five again, each time with another number of places on the ring. Once the nodes have compared
  what they hold, every read finds what was written before.
cluster:
  nodes: 5
  n: 5
  r: 3
  w: 3
  replication: { antiEntropyInterval: 1s }
steps:
  - do: { fill: { node: node-1, keys: 30, value: first } }
  - when: { idle: true }
    do:
      - stop: node-1
      - stop: node-2
      - stop: node-3
      - stop: node-4
      - stop: node-5
      - settings: { n: 3, r: 2, w: 2, virtualNodes: 50 }
      - restart: node-3
      - restart: node-1
      - restart: node-5
      - restart: node-2
      - restart: node-4
  - when: { settled: true }
    within: 90s
    do: { note: All are back. }
  - after: 15s
    do: { get-all: { node: node-1, keys: 30, client: three } }
  - do: { fill: { node: node-2, keys: 10, value: second } }
  - when: { idle: true }
    do:
      - stop: node-5
      - stop: node-4
      - stop: node-3
      - stop: node-2
      - stop: node-1
      - settings: { n: 5, r: 3, w: 3, virtualNodes: 150 }
      - restart: node-1
      - restart: node-2
      - restart: node-3
      - restart: node-4
      - restart: node-5
  - when: { settled: true }
    within: 90s
    do: { note: All are back again. }
  - after: 15s
    do: { get-all: { node: node-4, keys: 30, client: five } }
expect:
  - operations: { client: three, outcome: ok, value: first, count: 30 }
  - operations: { client: five, outcome: ok, value: second, count: 10 }
  - operations: { client: five, outcome: ok, value: first, count: 20 }
  - explained-reads: true
  - converged: true
  - settled: true
