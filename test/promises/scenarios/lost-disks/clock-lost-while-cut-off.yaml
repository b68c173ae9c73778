# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A node loses its clock while it is cut off, and writes before it hears of anybody
cluster:
  nodes: 5
  n: 3
  r: 2
  w: 2
calm: 15s
planned:
  faults:
    - { at: 14497ms, do: { isolate: node-3 } }
    - { at: 14553ms, do: { restart: { node: node-5, clock: lose } } }
    - { at: 15129ms, do: { restart: { node: node-3, clock: lose } } }
    - { at: 15736ms, do: { heal: cuts } }
  operations:
    - { at: 3238.9ms, client: c1, do: { delete: { node: node-3, key: k3 } } }
    - { at: 3368.7ms, client: c2, do: { put: { node: node-4, key: k1, value: c2-14 } } }
    - { at: 15187.6ms, client: c4, do: { delete: { node: node-3, key: k3 } } }
    - { at: 15209.6ms, client: c1, do: { get: { node: node-3, key: k3 } } }
    - { at: 15271.5ms, client: c2, do: { put: { node: node-3, key: k3, value: c2-52 } } }
  until: 20s
expect:
  - no-lost-writes: true
  - explained-reads: true
