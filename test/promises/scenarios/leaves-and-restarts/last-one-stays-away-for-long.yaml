# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: The same after a long weekend
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2, replication: { tombstoneLifetime: 20s, hintLifetime: 5s } }
steps:
  - do: { fill: { node: A, keys: 20, prefix: "key-", value: kept } }
  - when: { idle: true }
    do: { stop: A }
  - do: { stop: B }
  - do: { stop: C }
  - after: 60s
    do:
      - restart: A
      - restart: B
  - after: 120s
    do:
      - get: { node: A, key: key-1, client: reader, as: two of three }
      - put: { node: A, key: new, value: new, client: writer, as: write }
  - do: { remove: C }
  - after: 120s
    do: { get: { node: A, key: key-1, client: reader, as: taken out } }
  - do: { add: D }
  - after: 120s
    do: { get: { node: A, key: key-1, client: reader, as: replaced } }
expect:
  - operations: { as: two of three, outcome: ok, value: kept, count: 1 }
  - operations: { as: write, outcome: ok, count: 1 }
  - operations: { as: taken out, outcome: ok, value: kept, count: 1 }
  - operations: { as: replaced, outcome: ok, value: kept, count: 1 }
  - explained-reads: true
