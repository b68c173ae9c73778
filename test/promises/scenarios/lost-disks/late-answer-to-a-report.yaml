# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: The answer to an early report of a rebuilt node arrives after its second report was lost
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2, replication: { antiEntropyInterval: 0 } }
steps:
  - do: { put: { node: A, key: k, value: v, w: 3 } }
  - do:
      - rule: { do: drop, message: HANDOVER, from: A, name: slow }
      - rule: { do: drop, message: HANDOVER_DONE, from: A, to: C, name: waiting }
      - rule: { do: hold, message: HANDOVER_DONE_ACK, from: C, to: B, name: late }
  - do: [{ kill: B }, { kill: C }, { wipe: B }, { wipe: C }, { restart: B }, { restart: C }]
  - after: 2s
    do: [{ rule: { do: drop, message: HANDOVER_DONE, from: B, to: C, name: lost } }, { end-rule: slow }]
  - { after: 3s, do: { end-rule: late } }
  # C names the peers that it waits for with its records, which would make B repeat its report.
  - do: { rule: { do: drop, message: TOPOLOGY, from: C, to: B } }
  - { after: 1s, do: [{ end-rule: lost }, { end-rule: waiting }] }
  - { after: 10s, do: { get: { node: C, key: k, r: 3, as: all } } }
expect:
  - operations: { as: all, outcome: ok, value: v, count: 1 }
  - explained-reads: true
