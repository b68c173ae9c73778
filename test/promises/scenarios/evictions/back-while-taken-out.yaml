# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A machine is replaced while it is being taken out
about: >
  node-1 has all that it needs to take node-3 out, but is paused. node-3 returns, keeps its place, and acknowledges a
  write. When node-1 goes on and ends the move, its new owners must have that write.
cluster:
  nodes: 4
  replication: { antiEntropyInterval: 0, hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do:
      - rule: { do: hold, message: HANDOVER_DONE, from: node-2, to: node-1, name: late }
      - kill: node-3
      - remove: node-3
  - { after: 500ms, do: [{ pause: node-1 }, { end-rule: late }] }
  - after: 100ms
    do: [{ rule: { do: drop, message: REPLICATE, to: node-1 } }, { add: node-3 }]
  - { after: 1s, do: { put: { node: node-4, key: k2, value: kept } } }
  - { after: 5s, do: [{ kill: node-4 }, { kill: node-3 }, { resume: node-1 }] }
  - { after: 3s, do: { get: { node: node-1, key: k2, client: reader } } }
expect:
  - operations: { client: reader, outcome: ok, value: kept, count: 1 }
  - explained-reads: true
