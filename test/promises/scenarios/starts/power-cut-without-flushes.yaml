name: A quorum read after a power cut, without flushes
about: The promise does not cover this. Only A and C had the write. A is down, and C has lost it.
cluster: { nodes: [A, B, C], storage: { sync: off } }
rarePaths: false
steps:
  - { after: 2s, do: { put: { node: A, key: cart, value: old, w: 3 } } }
  - { after: 1s, do: { fill: { node: A, keys: 400 } } }
  - { after: 1s, do: { kill: B } }
  - { after: 1s, do: { put: { node: A, key: cart, value: new } } }
  - after: 1s
    do: [{ disk: { node: C, tear: true } }, { kill: C }, { kill: A }, { restart: B }, { restart: C }]
  - { after: 10s, do: { get: { node: B, key: cart, as: read } } }
expect:
  - operations: { as: read, values: [old], count: 1 }
