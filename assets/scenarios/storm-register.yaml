# yaml-language-server: $schema=../scenario.schema.json
name: The register under random faults
about: >
  Five nodes form the ABD register. Clients put, get and delete one key while nodes crash, pause and stop, and while
  links and disks fail. Every history must be linearizable. With "writeBack: false" it is not, and a hunt finds a read
  that returns an older value than the read before it.
cluster:
  kind: register
  nodes: 5
  settings: { writeBack: true, requestTimeout: 500 }
network:
  latency: { mean: 10ms }
load:
  clients: 8
  rate: 120
  for: 5s
  keys: 1
  mix: { put: 2, get: 5, delete: 0.3 }
storm:
  for: 5s
  every: 400ms
  faults:
    - kill
    - pause
    - stop
    - partition
    - isolate
    - one-way
    - flap
    - loss
    - duplicate
    - reorder
    - delay
    - clog
    - slow-disk
    - tear
    - disk-error
calm: 1s
steps:
  - when: { calm: true }
    within: 30s
    do:
      - get: { node: node-1, key: k1, client: last reader }
      - get: { node: node-5, key: k1, client: last reader }
expect:
  - operations: { f: put, outcome: ok, at-least: 10 }
  - operations: { client: last reader, outcome: ok, count: 2 }
  - check: { model: kv }
