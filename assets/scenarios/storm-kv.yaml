# yaml-language-server: $schema=../scenario.schema.json
name: A store in a storm
about: >
  Five nodes, with N = 3, R = 2 and W = 2. Clients put, get and delete while nodes, links, disks and clocks fail. No
  acknowledged write may be lost, and no read may miss one that was acknowledged before it began. In the calm every key
  is read from all three replicas, because read repair only repairs keys that are read. After that, the replicas must
  agree.
cluster:
  nodes: 5
  n: 3
  r: 2
  w: 2
load:
  clients: 5
  rate: 40
  for: 20s
  keys: 5
  mix: { put: 3, get: 2, delete: 1 }
storm:
  for: 20s
  every: 800ms
  faults:
    - kill
    - pause
    - partition
    - isolate
    - one-way
    - flap
    - loss
    - duplicate
    - reorder
    - delay
    - clog
    - clock
    - slow-disk
    - tear
    - lose-clock
calm: 15s
steps:
  - at: 22s
    when: { settled: [node-1, node-2, node-3, node-4, node-5] }
    within: 20s
    do:
      - get: { node: node-1, key: k1, r: 3, client: mender }
      - get: { node: node-1, key: k2, r: 3, client: mender }
      - get: { node: node-1, key: k3, r: 3, client: mender }
      - get: { node: node-1, key: k4, r: 3, client: mender }
      - get: { node: node-1, key: k5, r: 3, client: mender }
    repeat: { times: 3, every: 1s }
expect:
  - operations: { f: put, outcome: ok, at-least: 20 }
  - operations: { client: mender, outcome: ok, at-least: 5 }
  - explained-reads: true
  - no-lost-writes: true
  - fresh-reads: true
  - converged: true
  - settled: true
