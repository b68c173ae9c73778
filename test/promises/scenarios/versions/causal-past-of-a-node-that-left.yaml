# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A causal past that names writes through a node that left
cluster:
  nodes: [A, B, C, D]
  n: 3
  r: 2
  w: 2
  requestTimeout: 500ms
  replication: { tombstoneLifetime: 20s, hintLifetime: 5s }
steps:
  - do: { put: { node: D, key: price-1, value: "1", consistency: causal, client: writer } }
  - do: { put: { node: D, key: price-2, value: "1", consistency: causal, client: writer } }
  - do: { put: { node: D, key: price-3, value: "1", consistency: causal, client: writer } }
  - do: { put: { node: D, key: price-4, value: "1", consistency: causal, client: writer } }
  - do: { put: { node: D, key: price-5, value: "1", consistency: causal, client: writer } }
  - do: { put: { node: D, key: price-6, value: "1", consistency: causal, client: writer } }
  - do: { put: { node: D, key: price-7, value: "1", consistency: causal, client: writer } }
  - do: { put: { node: D, key: price-8, value: "1", consistency: causal, client: writer } }
  - do: { put: { node: A, key: page, value: text, consistency: causal, client: writer } }
  - do: { put: { node: A, key: price-1, value: "2", client: other } }
  - do: { put: { node: A, key: price-2, value: "2", client: other } }
  - do: { put: { node: A, key: price-3, value: "2", client: other } }
  - do: { put: { node: A, key: price-4, value: "2", client: other } }
  - do: { put: { node: A, key: price-5, value: "2", client: other } }
  - do: { put: { node: A, key: price-6, value: "2", client: other } }
  - do: { put: { node: A, key: price-7, value: "2", client: other } }
  - do: { put: { node: A, key: price-8, value: "2", client: other } }
  - when: { idle: true }
    do: { remove: D }
  - after: 90s
    do: { restart: A }
  - when: { settled: true }
    within: 60s
    do: { restart: B }
  - when: { settled: true }
    within: 60s
    do: { restart: C }
  - when: { settled: true }
    within: 60s
    do: { get: { node: B, key: page, consistency: causal, client: newcomer, as: page } }
  - do: { get: { node: B, key: price-1, consistency: causal, client: newcomer, as: price-1 } }
  - do: { get: { node: B, key: price-2, consistency: causal, client: newcomer, as: price-2 } }
  - do: { get: { node: B, key: price-3, consistency: causal, client: newcomer, as: price-3 } }
  - do: { get: { node: B, key: price-4, consistency: causal, client: newcomer, as: price-4 } }
  - do: { get: { node: B, key: price-5, consistency: causal, client: newcomer, as: price-5 } }
  - do: { get: { node: B, key: price-6, consistency: causal, client: newcomer, as: price-6 } }
  - do: { get: { node: B, key: price-7, consistency: causal, client: newcomer, as: price-7 } }
  - do: { get: { node: B, key: price-8, consistency: causal, client: newcomer, as: price-8 } }
expect:
  - event: { name: pruned, at-least: 1 }
  - operations: { as: page, outcome: ok, count: 1 }
  - operations: { client: newcomer, outcome: ok, count: 9 }
  - explained-reads: true
