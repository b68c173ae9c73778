# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A stopped node returns just before a partition
about: node-2 enters on one side. The other side takes it for dead, and must not write without it.
cluster: { nodes: 5, n: 3, r: 2, w: 2 }
rarePaths: false
steps:
  - { after: 1s, do: { stop: node-2 } }
  - { after: 3s, do: { kill: node-1 } }
  - { after: 400ms, do: { restart: node-2 } }
  - { after: 70ms, do: { partition: { groups: [[node-2, node-3, node-4], [node-1, node-5]] } } }
  - { after: 2s, do: { restart: node-1 } }
  - { after: 4s, do: { put: { node: node-5, key: k6, value: new } } }
  - { after: 300ms, do: { get: { node: node-4, key: k6 } } }
  - do: { heal: all }
  - { after: 8s, do: { put: { node: node-5, key: k6, value: newer } } }
  - do: { get: { node: node-4, key: k6 } }
expect:
  - fresh-reads: true
