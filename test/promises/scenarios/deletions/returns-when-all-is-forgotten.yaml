# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A node comes back after the others have forgotten what they deleted
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  replication: { tombstoneLifetime: 4s, hintLifetime: 2s, antiEntropyInterval: 1s }
steps:
  - do: { fill: { node: A, keys: 10 } }
  - when: { idle: true }
    do: { stop: C }
  - do: { get: { node: A, key: key-1, client: one, as: seen } }
  - do: { delete: { node: A, key: key-1, context: seen, client: one, as: deleted } }
  - when: { event: { name: reaped } }
    within: 60s
    do: { restart: C }
  - after: 30s
    do: { get-all: { node: C, keys: 10, client: reader } }
expect:
  - operations: { as: deleted, outcome: ok, count: 1 }
  - operations: { client: reader, outcome: ok, value: value, count: 9 }
  - explained-reads: true
  - converged: true
