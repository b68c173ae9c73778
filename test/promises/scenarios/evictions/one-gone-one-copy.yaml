# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: One of four machines is gone for good, with one copy of each key
cluster: { nodes: [A, B, C, D], n: 1, r: 1, w: 1 }
steps:
  - do: { fill: { node: A, keys: 40, prefix: "key-", value: old } }
  - when: { idle: true }
    do: { kill: D }
  - after: 20s
    do: { remove: D }
  - after: 300s
    do: { add: E }
  - after: 300s
    do: { note: later }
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
  - explained-reads: unless-lost
