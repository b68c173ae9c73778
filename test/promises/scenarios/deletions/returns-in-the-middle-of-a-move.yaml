# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A node that was ended during a rebuild comes back after deletions were forgotten
about: >
  B does not know that it was taken out, nor that C has its keys again. Before it hears of that, it sends C the
  keys that it holds, and among them one that the others have deleted and forgotten.
cluster:
  nodes: [A, B, C, D]
  n: 4
  r: 2
  w: 3
  replication: { tombstoneLifetime: 4s, hintLifetime: 2s, antiEntropyInterval: 1s }
steps:
  - do: { put: { node: A, key: k, value: v, w: 4 } }
  - do:
      [
        { rule: { do: drop, message: HANDOVER_DONE, name: unfinished } },
        { kill: C },
        { wipe: C },
        { restart: C },
      ]
  - { after: 1s, do: [{ kill: B }, { snapshot: before }, { remove: B }] }
  - { after: 3s, do: { end-rule: unfinished } }
  - { after: 10s, do: { delete: { node: A, key: k, as: deleted } } }
  - when: { event: { name: reaped, node: C } }
    within: 60s
    do:
      - rule: { do: drop, from: B, name: empty }
      - add: B
      - kill: B
      - old-disk: { node: B, of: before }
      - end-rule: empty
      - rule: { do: drop, message: TOPOLOGY, to: B, name: unaware }
      - restart: B
  - { after: 1s, do: { end-rule: unaware } }
  - { after: 20s, do: { get: { node: A, key: k, r: 4, as: later } } }
expect:
  - operations: { as: deleted, outcome: ok, count: 1 }
  - operations: { as: later, outcome: ok, count: 1 }
  - operations: { as: later, value: v, count: 0 }
  - explained-reads: true
