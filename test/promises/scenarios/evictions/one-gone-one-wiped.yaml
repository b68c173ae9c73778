# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: One machine is gone for good, another has lost its disk
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2 }
steps:
  - do: { fill: { node: A, keys: 10, prefix: "key-", value: old } }
  - when: { idle: true }
    do:
      - kill: B
      - kill: C
  - do: { wipe: C }
  - do: { restart: C }
  - after: 20s
    do: { remove: B }
  - after: 30s
    do: { add: D }
  - after: 300s
    do:
      - get: { node: A, key: key-1, client: reader, as: read }
      - put: { node: A, key: new, value: new, client: writer, as: write }
expect:
  - operations: { as: write, outcome: ok, count: 1 }
  - operations: { as: read, outcome: ok, count: 1 }
  - explained-reads: true
