name: A node misses the end of a leave, and no request tells it
about: C has heard from all others that D is leaving. It must ask them again when D is gone.
cluster: { nodes: [A, B, C, D], requestTimeout: 500ms, replication: { antiEntropyInterval: 0 } }
rarePaths: false
steps:
  - do: [{ fill: { node: A, keys: 10 } }, { rule: { do: delay, by: 4100ms, message: HANDOVER } }]
  - { background: true, do: { stop: D } }
  - { after: 3500ms, do: { rule: { do: drop, message: TOPOLOGY, from: D, to: C } } }
end: 30s
expect:
  - converged: true
