name: Numbers given out twice
cluster:
  nodes: [A]
  clocks: memory
planned: {}
steps:
  - do: { mint: { node: A, client: before } }
  - do: { restart: A }
  - do: { mint: { node: A, client: after } }
expect:
  - unique-ids: true
