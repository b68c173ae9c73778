# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A retry at a node that cannot ask whether it was carried out
about: >
  C has not heard of the first try, knows the write that has taken its place since, and gets no answer to its question. It must
  not guess: the retry is refused, and has no effect.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
steps:
  - do:
      - rule: { do: drop, message: REPLICATE, to: C, name: missed }
      - rule: { do: drop, message: READ, from: C, name: unasked }
  - do: { put: { node: A, key: k, value: first, token: mine, client: one, as: first } }
  - do: { get: { node: A, key: k, client: two, as: seen } }
  - do: { put: { node: C, key: k, value: second, context: seen, client: two, as: second } }
  - do: { put: { node: C, key: k, value: first, token: mine, client: one, as: retry } }
  - do: { end-rule: missed }
  - do: { end-rule: unasked }
  - after: 30s
    do: { put: { node: C, key: k, value: first, token: mine, client: one, as: another } }
  - do: { get: { node: B, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { as: first, outcome: ok, count: 1 }
  - operations: { as: second, outcome: ok, count: 1 }
  - operations: { as: retry, outcome: fail, count: 1 }
  - operations: { as: another, outcome: ok, count: 1 }
  - operations: { as: after, outcome: ok, value: second, count: 1 }
  - explained-reads: true
