# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: The only seed of a new node is empty, and waits for its own seeds
about: The seeds of a simulated node are the other machines at its start. So C has A and B, and D has only C.
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2 }
steps:
  - do: { put: { node: A, key: k, value: v, w: 3 } }
  - do: [{ kill: A }, { kill: B }, { kill: C }]
  - do: [{ wipe: C }, { restart: C }]
  - do: [{ remove: A }, { remove: B }, { add: D }]
  - after: 5s
    do: { get: { node: D, key: k, r: 1, as: waiting } }
expect:
  - operations: { as: waiting, count: 1 }
  - operations: { as: waiting, outcome: ok, count: 0 }
