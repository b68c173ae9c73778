name: A leader that is to lose its vote under load hands over first
cluster: { nodes: [A, B, C, D], replication: { consistency: strong, raft: { electionTimeout: 1s } } }
network: { latency: 5ms }
load: { clients: 20, rate: 400, for: 800ms, mix: { put: 1, get: 0 } }
steps:
  - do: { transfer: { to: A } }
  - { at: 300ms, do: { voters: { node: B, nodes: [B, C, D] } } }
label:
  the change: { node: A, name: raft-role, detail: { role: follower, term: 2 } }
expect:
  - next-write: { after: the change, within: 300ms }
