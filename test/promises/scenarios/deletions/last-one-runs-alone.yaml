# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: The last running node has a deletion that the first one missed
about: >
  C runs on alone for longer than a tombstone lives. A and B come back first, and go on without C, so they could not
  hear that C had forgotten anything. C must still have the tombstone when it is back.
cluster:
  nodes: [A, B, C]
  replication: { antiEntropyInterval: 1s, hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do: { put: { node: A, key: k, value: old } }
  - { after: 1s, do: { stop: A } }
  - do: { delete: { node: C, key: k } }
  - do: { stop: B }
  - { after: 20s, do: [{ stop: C }, { restart: A }, { restart: B }] }
  - { after: 10s, do: { restart: C } }
  - { after: 20s, do: { get: { node: A, key: k, as: read } } }
expect:
  - operations: { as: read, outcome: ok, count: 1 }
  - operations: { as: read, value: old, count: 0 }
  - event: { name: reaped, count: 3 }
  - event: { name: old-data, count: 0 }
