name: One election after the other
about: >
  Without pre-vote, every campaign begins a term. Nodes restart faster than some messages travel, so votes,
  acknowledgements and reads meet a node that has been through a crash or an election since.
cluster:
  nodes: 3
  preset: lan
  virtualNodes: 2
  replication: { consistency: strong, antiEntropyInterval: 0, raft: { preVote: false, batch: 1 } }
network: { latency: { mean: 25ms }, reorder: 0.2 }
load: { clients: 20, rate: 25, for: 4s, keys: 2, mix: { put: 1, get: 2 } }
storm: { for: 4s, every: 100ms, longest: 10ms, faults: [campaign, kill] }
calm: 1s
expect:
  - raft-invariants: hold
  - check: { model: kv }
