# An example in which a hunt finds stale reads. Replace it by your own scenario.
name: Quorums in a storm
cluster:
  nodes: 5
  n: 3
  r: 2
  w: 2
  replication: { sloppy: true }
rarePaths: false
load: { clients: 3, rate: 4, for: 10s, keys: 2, mix: { put: 1, get: 1 } }
storm: { for: 10s, every: 2s, faults: [kill, partition, delay] }
calm: 5s
expect:
  - fresh-reads: true
  - no-lost-writes: true
