# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Two empty nodes of five start first
about: >
  The whole cluster is started again. A and B, a minority, have lost their disks, and are up 35 seconds before the others.
cluster: { nodes: [A, B, C, D, E], replication: { consistency: strong } }
steps:
  - do:
      - put: { node: C, key: lock, value: ann, if: { version: 0 } }
      - { kill: A }
      - { kill: B }
      - { kill: C }
      - { kill: D }
      - { kill: E }
      - { wipe: A }
      - { wipe: B }
      - { restart: A }
      - { restart: B }
  - after: 35s
    do:
      - put: { node: A, key: lock, value: bob, if: { version: 0 }, as: second }
      - { restart: C }
      - { restart: D }
      - { restart: E }
  - after: 10s
    do: { get: { node: C, key: lock, as: read } }
expect:
  - operations: { as: second, outcome: ok, count: 0 }
  - operations: { as: read, value: ann, count: 1 }
