# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A batch of an earlier leave arrives during the next one
about: Its acknowledgement must not count for the new batch, which has newer values and is lost.
cluster: { nodes: [A, B], n: 1, r: 1, w: 1, replication: { antiEntropyInterval: 0 } }
steps:
  - do:
      - fill: { node: A, keys: 10, prefix: k, value: old }
      - rule: { do: delay, by: 5500ms, message: HANDOVER, name: slow }
  - { background: true, do: { stop: B } }
  - after: 500ms
    do: [{ kill: B }, { end-rule: slow }, { rule: { do: drop, message: HANDOVER } }, { restart: B }]
  - { after: 4500ms, do: [{ fill: { node: A, keys: 10, prefix: k, value: new } }, { stop: B }] }
  - do: { get-all: { node: A, prefix: k, keys: 10, client: reader } }
expect:
  - operations: { client: reader, value: old, count: 0 }
  - operations: { client: reader, value: new, at-least: 1 }
