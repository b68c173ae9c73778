# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: The only copy of a write is on a node that is being refilled
about: >
  node-3 has lost its disk, and acknowledges a write together with node-1. Then node-1 loses its disk too. It must get
  the write from node-3 before it answers reads.
cluster:
  nodes: 4
  replication: { antiEntropyInterval: 0, hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do: [{ kill: node-4 }, { kill: node-3 }, { wipe: node-3 }, { restart: node-3 }]
  - { after: 3s, do: { put: { node: node-1, key: k2, value: kept } } }
  - { after: 3s, do: [{ pause: node-3 }, { kill: node-1 }, { wipe: node-1 }, { restart: node-1 }] }
  - { after: 3s, do: { restart: node-4 } }
  - { after: 3s, do: { get: { node: node-1, key: k2 } } }
  - do: { resume: node-3 }
  - when: { settled: true }
    do: [{ kill: node-3 }, { get: { node: node-1, key: k2, client: reader } }]
expect:
  - explained-reads: true
  - operations: { client: reader, outcome: ok, value: kept, count: 1 }
