# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: All are ended in peace on Friday; on Monday one of three disks is new
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  replication: { tombstoneLifetime: 20s, hintLifetime: 5s }
steps:
  - do: { fill: { node: A, keys: 20, prefix: "key-", value: kept } }
  - when: { idle: true }
    do:
      - stop: A
      - stop: B
      - stop: C
  - after: 60s
    do: { wipe: C }
  - do:
      - restart: A
      - restart: B
      - restart: C
  - after: 120s
    do: { get: { node: A, key: key-1, client: reader, as: read } }
  - do: { get: { node: A, key: key-2, r: 3, client: reader, as: read all } }
expect:
  - operations: { as: read, outcome: ok, value: kept, count: 1 }
  - no-lost-writes: true
  - explained-reads: true
