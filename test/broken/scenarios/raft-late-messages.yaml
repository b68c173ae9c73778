name: Entries and their answers overtake each other
about: >
  Writes come in bursts, and each burst waits for the one before. So no later write can mend the leader's view of a
  follower.
cluster:
  nodes: 3
  preset: lan
  virtualNodes: 2
  requestTimeout: 5s
  replication: { consistency: strong, antiEntropyInterval: 0, raft: { batch: 1 } }
network: { latency: { mean: 10ms }, duplicate: 0.2, reorder: 0.3 }
steps:
  - do: { transfer: { to: node-1 } }
  - do: { fill: { node: node-1, keys: 3 } }
    repeat: { times: 20 }
end: 1s
expect:
  - raft-invariants: hold
  - operations: { f: put, outcome: ok, count: 60 }
  - caught-up: true
