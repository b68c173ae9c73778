# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Old machines are retired one after the other, over slow links
about: >
  Each batch of keys takes six seconds, far longer than the request timeout. The leaves wait for that, also while
  only other owners are still sending.
cluster: { nodes: [A, B, C, D, E, F], replication: { antiEntropyInterval: 0 } }
steps:
  - do: { fill: { node: D, keys: 30, prefix: k, value: kept } }
  - do: [{ rule: { do: delay, by: 6s, message: HANDOVER } }, { stop: A }, { stop: B }, { stop: C }]
  - do: { get-all: { node: D, prefix: k, keys: 30, client: reader } }
expect:
  - operations: { client: reader, outcome: ok, value: kept, count: 30 }
  - event: { name: may-be-lost, count: 0 }
  - event: { name: leave-progress, at-least: 3 }
  - settled: true
