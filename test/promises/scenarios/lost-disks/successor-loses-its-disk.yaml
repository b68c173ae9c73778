# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A node loses its disk after it got the keys of one that is taken out
about: >
  node-2 will own k2 in place of node-4, and has got it. It then loses its disk. The others must send the key again,
  although node-2 is not its owner yet.
cluster:
  nodes: 4
  replication: { antiEntropyInterval: 0, hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do: [{ kill: node-1 }, { put: { node: node-3, key: k2, value: kept } }]
  - { after: 3s, do: [{ kill: node-4 }, { remove: node-4 }] }
  - { after: 3s, do: [{ kill: node-2 }, { wipe: node-2 }, { restart: node-2 }] }
  - after: 3s
    do:
      [
        { rule: { do: hold, message: HANDOVER_DONE, from: node-1, to: node-3, name: late } },
        { restart: node-1 },
      ]
  - { after: 3s, do: { end-rule: late } }
  - when: { settled: [node-1, node-2, node-3] }
    do: [{ kill: node-3 }, { get: { node: node-1, key: k2, client: reader } }]
expect:
  - operations: { client: reader, outcome: ok, value: kept, count: 1 }
  - explained-reads: true
