# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A node that leaves before it was refilled
about: >
  A has missed a write, C has it and is down, and B has lost it with its disk. While B is being refilled it answers no reads,
  and it must not begin to when it leaves: A and B together would say that there is nothing.
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2 }
steps:
  - do:
      - rule: { do: drop, message: REPLICATE, to: A, key: k }
      - put: { node: B, key: k, value: v, as: write }
  - do: [{ kill: C }, { kill: B }, { wipe: B }, { restart: B }]
  - after: 2s
    background: true
    do: { stop: B }
  - after: 200ms
    do: { get: { node: A, key: k, client: reader, as: read } }
expect:
  - operations: { as: write, outcome: ok, count: 1 }
  - operations: { as: read, outcome: ok, count: 0 }
