# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Two owners are refilled, and one of them gets its keys late
about: >
  B tells C that it has sent all its keys while it has none. When B has been refilled, that report is out of date, and
  C must not answer reads because of it.
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2, replication: { antiEntropyInterval: 0 } }
steps:
  - do: { put: { node: A, key: k, value: v, w: 3 } }
  - do:
      - rule: { do: drop, message: HANDOVER, to: B, name: early }
      - rule: { do: drop, message: HANDOVER, to: C, name: late }
  - do: [{ kill: B }, { kill: C }, { wipe: B }, { wipe: C }, { restart: B }, { restart: C }]
  - { after: 2s, do: { end-rule: early } }
  - { after: 3s, do: [{ kill: A }, { wipe: A }, { restart: A }] }
  - { after: 5s, do: { get: { node: C, key: k, r: 1, as: meanwhile } } }
  - do: { end-rule: late }
  - { after: 5s, do: { get: { node: C, key: k, r: 1, as: refilled } } }
expect:
  - operations: { as: meanwhile, outcome: ok, value: v, count: 1 }
  - operations: { as: refilled, outcome: ok, value: v, count: 1 }
  - explained-reads: true
