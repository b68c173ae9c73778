# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Two machines are taken out, and their leave has to wait for long
about: >
  The leave of E and F waits for D for longer than a node that left is remembered. They must not count as alive again.
  Otherwise the keys of each would be sent to the other for ever.
cluster: { nodes: [A, B, C, D], n: 3, r: 2, w: 2 }
steps:
  - do: { fill: { node: A, keys: 30, value: kept } }
  - do: { kill: D }
  - { after: 3s, do: { add: E } }
  - { after: 3s, do: { add: F } }
  - { after: 3s, do: [{ kill: E }, { kill: F }, { remove: E }, { remove: F }] }
  - { after: 70s, do: { restart: D } }
  - after: 30s
    do: { get-all: { node: D, keys: 30, client: reader } }
expect:
  - operations: { client: reader, outcome: ok, value: kept, count: 30 }
  - settled: true
  - explained-reads: true
