name: A recovery at a node that has not heard its leader yet
about: >
  A leads A and B all the time. C has just been started and has not had its first heartbeat. No link is cut.
cluster: { nodes: [A, B, C], replication: { consistency: strong } }
network: { latency: 20ms }
steps:
  - do: [{ transfer: { to: A } }, { kill: C }, { put: { node: A, key: k, value: acknowledged } }]
  - do: [{ restart: C }, { recover: { node: C, as: recovery } }]
  - { after: 3s, do: { get: { node: A, key: k, as: read } } }
expect:
  - operations: { as: recovery, error: refused, count: 1 }
  - operations: { as: read, value: acknowledged, count: 1 }
