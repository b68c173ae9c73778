name: With R + W ≤ N, the keys of a leaving node do not arrive
about: Such a leave does not wait for the other owners, but it must not end before the node has sent its own keys.
cluster: { nodes: [A, B, C], n: 2, r: 1, w: 1 }
steps:
  - do: { fill: { node: A, keys: 20, value: v } }
  - do: [{ rule: { do: drop, message: HANDOVER } }, { stop: B }]
  - { after: 1s, do: { restart: B } }
  - { after: 3s, do: { get-all: { node: A, keys: 20, client: last } } }
expect:
  - event: { name: exited, detail: { code: 1 }, count: 1 }
  - operations: { client: last, value: v, count: 20 }
