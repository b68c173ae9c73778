# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A machine that dies while it joins, and later one owner is down
cluster: { nodes: [A, B, C, D], n: 3, r: 2, w: 2, requestTimeout: 500ms }
steps:
  - do: { fill: { node: A, keys: 30, prefix: "key-", value: old } }
  - do: { rule: { do: drop, message: HANDOVER, to: E } }
  - do: { add: E }
  - after: 3s
    do: { kill: E }
  - do: { heal: all }
  - after: 120s
    do: { kill: D }
  - after: 60s
    do: { note: . }
  - do: { put: { node: A, key: new-1, value: new, client: writer } }
  - do: { put: { node: A, key: new-2, value: new, client: writer } }
  - do: { put: { node: A, key: new-3, value: new, client: writer } }
  - do: { put: { node: A, key: new-4, value: new, client: writer } }
  - do: { put: { node: A, key: new-5, value: new, client: writer } }
  - do: { put: { node: A, key: new-6, value: new, client: writer } }
  - do: { put: { node: A, key: new-7, value: new, client: writer } }
  - do: { put: { node: A, key: new-8, value: new, client: writer } }
  - do: { put: { node: A, key: new-9, value: new, client: writer } }
  - do: { put: { node: A, key: new-10, value: new, client: writer } }
  - do: { put: { node: A, key: new-11, value: new, client: writer } }
  - do: { put: { node: A, key: new-12, value: new, client: writer } }
  - do: { put: { node: A, key: new-13, value: new, client: writer } }
  - do: { put: { node: A, key: new-14, value: new, client: writer } }
  - do: { put: { node: A, key: new-15, value: new, client: writer } }
  - do: { put: { node: A, key: new-16, value: new, client: writer } }
  - do: { put: { node: A, key: new-17, value: new, client: writer } }
  - do: { put: { node: A, key: new-18, value: new, client: writer } }
  - do: { put: { node: A, key: new-19, value: new, client: writer } }
  - do: { put: { node: A, key: new-20, value: new, client: writer } }
expect:
  - operations: { client: writer, outcome: ok, count: 20 }
