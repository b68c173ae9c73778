# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A retry that overtakes its first try
about: >
  The retry asks B before the copy of the first try arrives there, and waits for A. Meanwhile the first try is acknowledged, and
  then something else is written. When the retry goes on, it must not take the place of that.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  requestTimeout: 4s
steps:
  - do:
      - rule: { do: delay, message: REPLICATE, from: A, to: B, by: 400ms, name: slow }
      - rule: { do: drop, message: REPLICATE, from: A, to: C, name: missed }
      - rule: { do: drop, message: READ, from: C, to: A, name: unasked }
  - do: { put: { node: A, key: k, value: mine, token: mine, client: one, as: first } }
    background: true
  - after: 100ms
    do: { put: { node: C, key: k, value: mine, token: mine, client: impatient, as: retry } }
    background: true
  - after: 1s
    do: { put: { node: C, key: k, value: newer, client: two, as: newer } }
  - after: 10s
    do: [end-rule: slow, end-rule: missed, end-rule: unasked]
  - after: 30s
    do: { get: { node: B, key: k, r: 3, client: reader, as: after } }
expect:
  - operations: { as: first, outcome: ok, count: 1 }
  - operations: { as: newer, outcome: ok, count: 1 }
  - operations: { as: retry, outcome: ok, count: 1 }
  - operations: { as: after, outcome: ok, count: 1 }
  - explained-reads: true
