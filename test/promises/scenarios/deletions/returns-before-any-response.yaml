name: A node returns after a purge, and its peers respond late
about: >
  With R + W ≤ N, a join needs no owner's keys. It must still wait for the note of the purge.
cluster:
  nodes: [A, B, C]
  r: 1
  w: 1
  replication: { hintLifetime: 2s, tombstoneLifetime: 4s }
steps:
  - do: [{ put: { node: A, key: x, value: old, w: 3 } }, { stop: C }, { delete: { node: A, key: x, w: 2 } }]
  - after: 15s
    do:
      - rule: { do: drop, message: TOPOLOGY, name: slow }
      - restart: C
  - { after: 4s, do: { end-rule: slow } }
  - { after: 10s, do: { get: { node: C, key: x, r: 3, client: reader } } }
expect:
  - operations: { client: reader, outcome: ok, values: [], count: 1 }
