name: A leader hands over under load to voters that were all learners
cluster: { nodes: [A, B, C, D], replication: { consistency: strong, raft: { electionTimeout: 1s } } }
network: { latency: 5ms }
load: { clients: 20, rate: 400, for: 800ms, mix: { put: 1, get: 0 } }
steps:
  - do: { transfer: { to: A } }
  - do: { voters: { node: A, nodes: [A, B] } }
  - { at: 300ms, do: { voters: { node: B, nodes: [C, D] } } }
label:
  the change: { node: A, name: raft-role, detail: { role: follower, term: 1 } }
expect:
  - next-write: { after: the change, within: 300ms }
