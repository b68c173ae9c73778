# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Two of five machines are gone for good, and taken out
cluster: { nodes: [A, B, C, D, E], n: 3, r: 2, w: 2 }
steps:
  - do: { fill: { node: A, keys: 60, prefix: "key-", value: old } }
  - when: { idle: true }
    do:
      - kill: D
      - kill: E
  - after: 20s
    do:
      - remove: D
      - remove: E
  - after: 120s
    do: { snapshot: removed }
  - do: { add: F }
  - do: { add: G }
  - after: 300s
    do: { snapshot: late }
  - do: { put: { node: A, key: new-1, value: new, client: writer } }
  - do: { get: { node: B, key: key-1, client: reader } }
  - do: { put: { node: A, key: new-2, value: new, client: writer } }
  - do: { get: { node: B, key: key-2, client: reader } }
  - do: { put: { node: A, key: new-3, value: new, client: writer } }
  - do: { get: { node: B, key: key-3, client: reader } }
  - do: { put: { node: A, key: new-4, value: new, client: writer } }
  - do: { get: { node: B, key: key-4, client: reader } }
  - do: { put: { node: A, key: new-5, value: new, client: writer } }
  - do: { get: { node: B, key: key-5, client: reader } }
  - do: { put: { node: A, key: new-6, value: new, client: writer } }
  - do: { get: { node: B, key: key-6, client: reader } }
  - do: { put: { node: A, key: new-7, value: new, client: writer } }
  - do: { get: { node: B, key: key-7, client: reader } }
  - do: { put: { node: A, key: new-8, value: new, client: writer } }
  - do: { get: { node: B, key: key-8, client: reader } }
  - do: { put: { node: A, key: new-9, value: new, client: writer } }
  - do: { get: { node: B, key: key-9, client: reader } }
  - do: { put: { node: A, key: new-10, value: new, client: writer } }
  - do: { get: { node: B, key: key-10, client: reader } }
  - do: { put: { node: A, key: new-11, value: new, client: writer } }
  - do: { get: { node: B, key: key-11, client: reader } }
  - do: { put: { node: A, key: new-12, value: new, client: writer } }
  - do: { get: { node: B, key: key-12, client: reader } }
  - do: { put: { node: A, key: new-13, value: new, client: writer } }
  - do: { get: { node: B, key: key-13, client: reader } }
  - do: { put: { node: A, key: new-14, value: new, client: writer } }
  - do: { get: { node: B, key: key-14, client: reader } }
  - do: { put: { node: A, key: new-15, value: new, client: writer } }
  - do: { get: { node: B, key: key-15, client: reader } }
  - do: { put: { node: A, key: new-16, value: new, client: writer } }
  - do: { get: { node: B, key: key-16, client: reader } }
  - do: { put: { node: A, key: new-17, value: new, client: writer } }
  - do: { get: { node: B, key: key-17, client: reader } }
  - do: { put: { node: A, key: new-18, value: new, client: writer } }
  - do: { get: { node: B, key: key-18, client: reader } }
  - do: { put: { node: A, key: new-19, value: new, client: writer } }
  - do: { get: { node: B, key: key-19, client: reader } }
  - do: { put: { node: A, key: new-20, value: new, client: writer } }
  - do: { get: { node: B, key: key-20, client: reader } }
expect:
  - operations: { client: writer, outcome: ok, count: 20 }
  - operations: { client: reader, outcome: ok, count: 20 }
  - explained-reads: true
