# yaml-language-server: $schema=../scenario.schema.json
name: Causal order in a storm
about: >
  Every node broadcasts again and again, with causal delivery, while links fail and nodes are killed and paused. Nothing
  is sent twice by the application, so a lost broadcast blocks the broadcasts that depend on it for ever; that is
  allowed. But no broadcast may be delivered before one that it depends on.
cluster:
  nodes: 5
storm:
  for: 15s
  every: 1s
  faults: [kill, pause, partition, one-way, loss, duplicate, reorder, delay, clog, clock]
calm: 5s
steps:
  - do:
      - broadcast: { node: node-1, text: from 1, order: causal }
      - broadcast: { node: node-2, text: from 2, order: causal }
      - broadcast: { node: node-3, text: from 3, order: causal }
      - broadcast: { node: node-4, text: from 4, order: causal }
      - broadcast: { node: node-5, text: from 5, order: causal }
    repeat: { times: 40, every: 300ms }
    background: true
expect:
  - event: { type: local, name: delivered, at-least: 10 }
  - delivery-violations: { of: causal, count: 0 }
  - delivery-violations: { of: fifo, count: 0 }
