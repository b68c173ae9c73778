# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A delete without a context at a replica that has missed the write
about: >
  C has missed two acknowledged writes. It deletes the first key, because it reads the replicas first. For the second key it
  gets no reply to that read, so the delete is refused and has no effect.
cluster: { nodes: [A, B, C] }
rarePaths: false
steps:
  - do:
      - isolate: C
      - put: { node: A, key: first, value: private }
      - put: { node: A, key: second, value: private }
      - heal: all
      - delete: { node: C, key: first, as: deleted }
      - rule: { do: drop, message: READ, from: C, name: unread }
      - delete: { node: C, key: second, as: refused }
      - end-rule: unread
  - after: 30s
    do:
      - get: { node: B, key: first, as: gone }
      - get: { node: B, key: second, as: kept }
expect:
  - operations: { as: deleted, outcome: ok, count: 1 }
  - operations: { as: gone, values: [], count: 1 }
  - operations: { as: refused, error: quorum_not_met, count: 1 }
  - operations: { as: kept, values: [private], count: 1 }
