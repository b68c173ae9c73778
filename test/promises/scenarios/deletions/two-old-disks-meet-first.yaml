# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Two nodes with old data return, and reach only each other
about: >
  Both have heard that deletions were forgotten without them. The nodes that stayed are out of reach, but still have
  their data. So the two must wait, and must not take their old data back.
cluster:
  nodes: 4
  replication: { antiEntropyInterval: 1s, hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do: { put: { node: node-2, key: k1, value: old } }
  - { after: 1s, do: { stop: node-2 } }
  - { after: 1s, do: { stop: node-1 } }
  - { after: 1s, do: { delete: { node: node-3, key: k1 } } }
  - after: 15s
    do: [{ rule: { do: drop, message: HANDOVER_DONE, name: slow } }, { restart: node-1 }, { restart: node-2 }]
  - { after: 1s, do: { partition: { groups: [[node-1, node-2], [node-3, node-4]] } } }
  - { after: 10s, do: [{ end-rule: slow }, { heal: cuts }] }
  - { when: { settled: true }, within: 30s, do: { note: The four are one cluster. } }
  - { after: 10s, do: { get: { node: node-2, key: k1, r: 3, as: read } } }
expect:
  - operations: { as: read, outcome: ok, count: 1 }
  - operations: { as: read, value: old, count: 0 }
  - event: { name: old-data, detail: { became: dropped }, count: 2 }
