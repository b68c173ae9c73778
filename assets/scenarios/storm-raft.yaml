# yaml-language-server: $schema=../scenario.schema.json
name: Raft in a storm
about: >
  Leaders are killed, paused and cut off, and messages are lost, duplicated and reordered. Disks fail, the power goes,
  and an operator transfers the leadership and changes the voters. The log is so short that a node which was away needs
  a snapshot. Each run has six of these kinds of fault. Puts, compare-and-set and retries must be linearizable,
  transactions strictly serializable, and after the storm every node must catch up.
cluster:
  nodes: 5
  preset: lan
  virtualNodes: 2
  requestTimeout: 600ms
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { keptEntries: 4, batch: 3 }
network: { latency: { min: 1ms, max: 15ms } }
load:
  clients: 12
  rate: 15
  for: 4s
  keys: 1
  mix: { put: 3, get: 5, delete: 1, cas: 1, append: 1 }
  retries: 0.3
storm:
  for: 4s
  every: 150ms
  longest: 900ms
  kinds: 6
  faults:
    [
      kill,
      pause,
      partition,
      isolate,
      one-way,
      flap,
      loss,
      duplicate,
      reorder,
      delay,
      clog,
      slow-disk,
      disk-error,
      tear,
      kill-leader,
      pause-leader,
      isolate-leader,
      transfer,
      voters,
      campaign,
    ]
steps:
  - at: 4500ms
    when: { idle: true }
    do: { note: The storm is over. }
  - when: { caught-up: true }
    within: 3s
    do:
      - get-all: { node: node-1, prefix: k, keys: 1, client: last }
      - append: { node: node-2, keys: [k1-a, k1-b, k1-c], value: end, client: last }
end: 200ms
expect:
  - raft-invariants: hold
  - check: { model: kv }
  - check: { model: list-append }
  - operations: { client: last, outcome: ok, count: 3 }
  - caught-up: true
