# yaml-language-server: $schema=../scenario.schema.json
name: A register with a bug
about: >
  Three nodes form an ABD register whose readers do not write back what they have read. Most runs are linearizable all
  the same. A hunt finds one in which a read returns an older value than the read before it.
rarePaths: false
cluster:
  kind: register
  nodes: 3
  settings: { writeBack: false, requestTimeout: 500 }
network:
  latency: { mean: 20ms }
load: { clients: 6, rate: 120, for: 2s, keys: 1, mix: { put: 1, get: 4 } }
storm: { for: 2s, every: 500ms, faults: [kill, partition, delay, clog] }
calm: 1s
expect:
  - check: { model: kv }
