# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Four of seven nodes leave at once
about: The handovers take seconds, so each leave must wait for those that are ahead of it.
cluster: { nodes: [A, B, C, D, E, F, G], replication: { antiEntropyInterval: 0 } }
steps:
  - do: { fill: { node: A, keys: 30, prefix: k, value: kept } }
  - do: { rule: { do: delay, by: 3s, message: HANDOVER } }
  - { background: true, do: { stop: D } }
  - { background: true, do: { stop: E } }
  - { background: true, do: { stop: F } }
  - do: { stop: G }
  - after: 1s
    do:
      - get-all: { node: A, prefix: k, keys: 30, client: reader }
      - fill: { node: B, keys: 10, prefix: later, value: new }
expect:
  - operations: { client: reader, outcome: ok, value: kept, count: 30 }
  - operations: { f: put, outcome: ok, count: 40 }
  - event: { name: may-be-lost, count: 0 }
  - settled: true
