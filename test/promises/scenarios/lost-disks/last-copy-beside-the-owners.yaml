name: The last copy is on a node that does not own the key
about: >
  node-3 leaves while node-2 is down, so its leave is not completed, but node-4 has got k1. Then both disks that had
  acknowledged k1 are lost. node-4 refills their nodes, and the cluster says that other writes may be lost.
cluster: { nodes: 4, n: 3, r: 2, w: 2, replication: { hints: false, antiEntropyInterval: 0s } }
steps:
  - do: { kill: node-2 }
  - do: { put: { node: node-3, key: k1, value: kept } }
  - do: { fill: { node: node-3, keys: 10, prefix: other-, value: v } }
  - do: { stop: node-3 }
  - at: 4s
    do: [{ kill: node-1 }, { wipe: node-1 }, { wipe: node-3 }, { restart: node-1 }, { restart: node-3 }]
  - at: 6s
    do: { restart: node-2 }
  - at: 12s
    do: { get: { node: node-1, key: k1, client: reader } }
expect:
  - operations: { client: reader, outcome: ok, value: kept, count: 1 }
  - event: { type: local, name: may-be-lost, at-least: 1 }
  - explained-reads: true
