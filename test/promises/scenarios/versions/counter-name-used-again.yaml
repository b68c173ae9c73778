# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A counter, and the name of a machine given to a new one after all others were replaced
cluster:
  nodes: [A, B, D]
  n: 3
  r: 2
  w: 2
  replication: { conflicts: { "": counter }, tombstoneLifetime: 20s, hintLifetime: 5s }
steps:
  - do: { put: { node: D, key: noise, value: "1", client: noise } }
  - do: { put: { node: D, key: noise, value: "2", client: noise } }
  - do: { put: { node: D, key: noise, value: "3", client: noise } }
  - do: { put: { node: D, key: noise, value: "4", client: noise } }
  - do: { put: { node: D, key: noise, value: "5", client: noise } }
  - do: { put: { node: D, key: noise, value: "6", client: noise } }
  - do: { put: { node: D, key: noise, value: "7", client: noise } }
  - do: { put: { node: D, key: noise, value: "8", client: noise } }
  - do: { put: { node: D, key: noise, value: "9", client: noise } }
  - do: { put: { node: D, key: noise, value: "10", client: noise } }
  - do: { put: { node: D, key: noise, value: "11", client: noise } }
  - do: { put: { node: D, key: noise, value: "12", client: noise } }
  - do: { put: { node: D, key: noise, value: "13", client: noise } }
  - do: { put: { node: D, key: noise, value: "14", client: noise } }
  - do: { put: { node: D, key: noise, value: "15", client: noise } }
  - do: { put: { node: D, key: noise, value: "16", client: noise } }
  - do: { put: { node: D, key: noise, value: "17", client: noise } }
  - do: { put: { node: D, key: noise, value: "18", client: noise } }
  - do: { put: { node: D, key: noise, value: "19", client: noise } }
  - do: { put: { node: D, key: noise, value: "20", client: noise } }
  - do: { put: { node: D, key: noise, value: "21", client: noise } }
  - do: { put: { node: D, key: noise, value: "22", client: noise } }
  - do: { put: { node: D, key: noise, value: "23", client: noise } }
  - do: { put: { node: D, key: noise, value: "24", client: noise } }
  - do: { put: { node: D, key: noise, value: "25", client: noise } }
  - do: { put: { node: D, key: noise, value: "26", client: noise } }
  - do: { put: { node: D, key: noise, value: "27", client: noise } }
  - do: { put: { node: D, key: noise, value: "28", client: noise } }
  - do: { put: { node: D, key: noise, value: "29", client: noise } }
  - do: { put: { node: D, key: noise, value: "30", client: noise } }
  - do: { put: { node: D, key: noise, value: "31", client: noise } }
  - do: { put: { node: D, key: noise, value: "32", client: noise } }
  - do: { put: { node: D, key: noise, value: "33", client: noise } }
  - do: { put: { node: D, key: noise, value: "34", client: noise } }
  - do: { put: { node: D, key: noise, value: "35", client: noise } }
  - do: { put: { node: D, key: noise, value: "36", client: noise } }
  - do: { put: { node: D, key: noise, value: "37", client: noise } }
  - do: { put: { node: D, key: noise, value: "38", client: noise } }
  - do: { put: { node: D, key: noise, value: "39", client: noise } }
  - do: { put: { node: D, key: noise, value: "40", client: noise } }
  - do: { put: { node: D, key: k, value: "3", w: 3, client: one } }
  - do: { get: { node: A, key: k, client: one, as: three } }
  - do: { put: { node: A, key: k, value: "10", context: three, w: 3, client: one } }
  - when: { idle: true }
    do: { remove: D }
  - after: 60s
    do:
      - add: E
      - add: F
  - when: { settled: true }
    within: 120s
    do: { remove: A }
  - when: { settled: true }
    within: 120s
    do: { remove: B }
  - when: { settled: true }
    within: 120s
    do: { add: D }
  - when: { settled: true }
    within: 120s
    do: { get: { node: D, key: k, r: 3, client: three, as: ten } }
  - do:
      - put: { node: D, key: k, value: "11", context: ten, w: 1, client: three, as: eleven }
      - put: { node: E, key: k, value: "11", context: ten, w: 1, client: two, as: twelve }
  - after: 30s
    do: { get: { node: F, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { as: ten, outcome: ok, value: "10", count: 1 }
  - operations: { as: after, outcome: ok, value: "12", count: 1 }
