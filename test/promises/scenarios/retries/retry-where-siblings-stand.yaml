# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A retry at a node that has missed the first try and what came after it
about: >
  C has heard neither of the first try nor of its mark, but knows the write that has taken its place since. A retry without a
  context replaces what its coordinator knows: carried out again, it would take the place of that later write.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
steps:
  - do: { rule: { do: drop, message: REPLICATE, to: C, name: missed } }
  - do: { put: { node: A, key: k, value: first, token: mine, client: one, as: first } }
  - do: { get: { node: A, key: k, client: two, as: seen } }
  - do: { put: { node: C, key: k, value: second, context: seen, client: two, as: second } }
  - do: { put: { node: C, key: k, value: first, token: mine, client: one, as: retry } }
  - do: { end-rule: missed }
  - after: 30s
    do: { get: { node: B, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { as: second, outcome: ok, count: 1 }
  - operations: { as: retry, outcome: ok, count: 1 }
  - operations: { as: after, outcome: ok, value: second, count: 1 }
  - explained-reads: true
