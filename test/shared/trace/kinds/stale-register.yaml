name: A register without write-back
cluster: { kind: register, nodes: [A, B, C], settings: { writeBack: false, requestTimeout: 500 } }
steps:
  - do: { put: { node: A, key: x, value: old } }
  - after: 50ms
    do: { rule: { do: drop, message: WRITE, from: A } }
  - do: { put: { node: A, key: x, value: new } }
  - do: { get: { node: A, key: x } }
  - after: 50ms
    do: { partition: { groups: [[A], [B, C]] } }
  - do: { get: { node: C, key: x } }
expect: []
