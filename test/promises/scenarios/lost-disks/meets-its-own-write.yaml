# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: An empty node gets one of its earlier writes before it hears that it lost its disk
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2, replication: { conflicts: { count: counter } } }
steps:
  - do: { put: { node: C, key: count, value: "100", w: 3, context: blind } }
  - do: [{ pause: A }, { pause: B }, { kill: C }]
  - do: { put: { node: A, key: count, value: "1", context: blind } }
    background: true
  - do: [{ wipe: C }, { restart: C }]
  - after: 500ms
    do: [{ resume: A }, { resume: B }]
  - after: 20s
    do: { get: { node: C, key: count, r: 3, as: together } }
expect:
  - operations: { as: together, outcome: ok, value: "101", count: 1 }
  - explained-reads: true
