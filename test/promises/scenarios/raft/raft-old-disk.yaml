name: A voter starts on an old copy of its disk
about: >
  The leader knows that B acknowledged more. B becomes a new member, and later is needed for a majority.
cluster:
  nodes: [A, B, C]
  requestTimeout: 5s
  replication: { consistency: strong, raft: { electionTimeout: 1s } }
steps:
  - do: [{ transfer: { to: A } }, { snapshot: early }]
  - do: [{ put: { node: B, key: k, value: later } }, { get: { node: B, key: k } }]
  - do: [{ kill: B }, { old-disk: { node: B, of: early } }, { restart: B }]
  - when: { event: { node: B, name: raft-log, detail: { reason: snapshot } } }
    do: { note: B is a learner under its new name. }
  - after: 500ms
    do: { kill: A }
  - when: { leader: true }
    do: { get: { node: B, key: k, as: read } }
expect:
  - event: { node: B, name: raft-amnesia, count: 1 }
  - operations: { as: read, value: later, count: 1 }
  - raft-invariants: hold
