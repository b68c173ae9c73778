# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A node that was taken out is stopped and started several times before anybody hears of it
cluster:
  nodes: [A, B, C, D]
  n: 4
  r: 2
  w: 3
  replication: { tombstoneLifetime: 4s, hintLifetime: 2s, antiEntropyInterval: 1s }
steps:
  - do: { put: { node: A, key: k, value: v, w: 4 } }
  - do: [{ kill: D }, { snapshot: before }, { remove: D }]
  - { after: 10s, do: { delete: { node: A, key: k, as: deleted } } }
  - when: { event: { name: reaped, node: C } }
    within: 60s
    do: [{ rule: { do: drop, from: D, name: unheard } }, { rule: { do: drop, to: D, name: unaware } }]
  - do: [{ add: D }, { kill: D }, { old-disk: { node: D, of: before } }]
  - do: [{ restart: D }, { stop: D }, { restart: D }, { stop: D }, { restart: D }, { stop: D }]
  - do: [{ end-rule: unheard }, { end-rule: unaware }, { restart: D }]
  - { after: 20s, do: { get: { node: A, key: k, r: 4, as: later } } }
expect:
  - operations: { as: deleted, outcome: ok, count: 1 }
  - operations: { as: later, outcome: ok, count: 1 }
  - operations: { as: later, value: v, count: 0 }
