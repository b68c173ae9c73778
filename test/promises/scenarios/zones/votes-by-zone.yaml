name: A free vote waits for its zone
about: >
  The only node of zone c loses its disk. The learner in zone a is up to date sooner, but with a third vote there, the
  loss of zone a would stop the group.
cluster:
  nodes: [A, B, C, D, E, F]
  zones: { a: [A, B, C], b: [D, E], c: [F] }
  replication: { consistency: strong }
rarePaths: false
steps:
  - do: [{ put: { node: D, key: k, value: first } }, { kill: F }, { wipe: F }, { restart: F }]
  - { after: 5s, when: { caught-up: true }, do: { kill-zone: a } }
  - { after: 10s, do: { get: { node: D, key: k, as: read } } }
expect:
  - operations: { as: read, value: first, count: 1 }
  - raft-invariants: hold
