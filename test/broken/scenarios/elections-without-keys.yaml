name: Elections under retries without idempotency keys
about: >
  Each attempt may take effect by itself, also on strong keys. That excuses no stale read.
cluster:
  nodes: 3
  preset: lan
  virtualNodes: 2
  replication: { consistency: strong, antiEntropyInterval: 0, raft: { preVote: false, batch: 1 } }
network: { latency: { mean: 25ms }, reorder: 0.2 }
load:
  rate: 25
  for: 4s
  keys: 2
  mix: { put: 1, get: 2 }
  client: { timeout: 800ms, retries: 2, idempotent: false }
storm: { for: 4s, every: 100ms, longest: 10ms, faults: [campaign, kill] }
calm: 1s
expect:
  - check: { model: kv }
