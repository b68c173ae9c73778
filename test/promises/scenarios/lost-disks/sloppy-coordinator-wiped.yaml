# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A stand-in coordinated a write, lost its disk, and coordinates again
cluster:
  nodes: [A, B, C, D, E]
  n: 3
  r: 2
  w: 2
  requestTimeout: 500ms
steps:
  - do: { partition: { groups: [[A, B, C], [D, E]] } }
  - when: { event: { node: D, name: member, about: B, status: dead } }
    within: 60s
    do: { note: . }
  - after: 5s
    do: { put: { node: D, key: k, value: one, sloppy: true, client: first, as: one } }
  - do: { heal: all }
  - after: 60s
    do: { get: { node: A, key: k, r: 3, client: reader, as: there } }
  - do: { kill: D }
  - do: { wipe: D }
  - do: { restart: D }
  - after: 40s
    do: { partition: { groups: [[A, B, C], [D, E]] } }
  - after: 20s
    do: { put: { node: D, key: k, value: two, context: blind, sloppy: true, client: second, as: two } }
  - do: { heal: all }
  - after: 60s
    do: { get: { node: A, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { as: one, outcome: ok, count: 1 }
  - operations: { as: there, outcome: ok, value: one, count: 1 }
  - operations: { as: two, outcome: ok, count: 1 }
  - operations: { as: after, outcome: ok, value: two, count: 1 }
  - operations: { as: after, outcome: ok, value: one, count: 1 }
  - no-lost-writes: true
  - explained-reads: true
