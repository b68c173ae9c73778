# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A counter, and the name of a machine given to a new one after all others were replaced
cluster:
  nodes: [A, B, D]
  n: 3
  r: 2
  w: 2
  replication: { conflicts: { "": counter }, tombstoneLifetime: 20s, hintLifetime: 5s }
steps:
  - do: { put: { node: D, key: noise, value: "1", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "2", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "3", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "4", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "5", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "6", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "7", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "8", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "9", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "10", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "11", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "12", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "13", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "14", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "15", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "16", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "17", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "18", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "19", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "20", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "21", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "22", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "23", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "24", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "25", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "26", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "27", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "28", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "29", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "30", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "31", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "32", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "33", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "34", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "35", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "36", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "37", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "38", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "39", context: blind, client: noise } }
  - do: { put: { node: D, key: noise, value: "40", context: blind, client: noise } }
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
