# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: The keys of a leaving node do not arrive
about: There is one copy of each key. B gives up, and A must not answer "not found" for the keys of B.
cluster: { nodes: [A, B], n: 1, r: 1, w: 1 }
steps:
  - do: { fill: { node: A, keys: 20, prefix: k, value: kept } }
  - do: [{ rule: { do: drop, message: HANDOVER } }, { stop: B }]
  - { after: 10s, do: { get-all: { node: A, prefix: k, keys: 20, client: meanwhile } } }
  - do: { restart: B }
  - { after: 3s, do: { get-all: { node: A, prefix: k, keys: 20, client: later } } }
expect:
  - fresh-reads: true
  - operations: { client: meanwhile, outcome: fail, at-least: 1 }
  - operations: { client: later, outcome: ok, value: kept, count: 20 }
  - event: { name: may-be-lost, count: 0 }
