name: A recovery at a node without keys
about: >
  A and B lost their disks and were up long before the others. Nobody wrote to them. Whether or not they founded groups
  of their own, a recovery at A must be refused.
cluster: { nodes: [A, B, C, D, E], replication: { consistency: strong } }
steps:
  - do: { put: { node: C, key: k, value: kept } }
  - do: [{ kill: A }, { kill: B }, { kill: C }, { kill: D }, { kill: E }, { wipe: A }, { wipe: B }]
  - do: [{ restart: A }, { restart: B }]
  - { after: 35s, do: [{ restart: C }, { restart: D }, { restart: E }] }
  - { after: 10s, do: { recover: { node: A, as: recovery } } }
  - { after: 5s, do: { get: { node: C, key: k, as: read } } }
expect:
  - operations: { as: recovery, error: refused, count: 1 }
  - operations: { as: read, value: kept, count: 1 }
