name: All owners of a key are lost after its cleanup
about: A has acknowledged k3, but B has taken its place. The cluster reports the loss, and the key is absent.
cluster: { nodes: [A], n: 1, r: 1, w: 1, replication: { autoCleanup: true } }
rarePaths: false
steps:
  - do: [{ put: { node: A, key: k3, value: v } }, { put: { node: A, key: k11, value: v } }, { add: B }]
  - { when: { event: { name: cleaned-up } }, do: [{ kill: B }, { remove: B }] }
end: 5s
expect:
  - state: { node: A, key: k3, values: [] }
  - event: { name: may-be-lost }
  - explained-reads: unless-lost
