# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: The only copies left are on a disk that was away for long
about: >
  C was stopped while others deleted a key and forgot that. It comes back, and sets aside what it holds until it has been given what
  counts. At this moment both others die and lose their disks: now the old copies are all there is.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 2
  replication: { tombstoneLifetime: 4s, hintLifetime: 2s, antiEntropyInterval: 1s }
steps:
  - do: { fill: { node: A, keys: 20, value: kept } }
  - when: { idle: true }
    do: { stop: C }
  - do: { delete: { node: A, key: key-20 } }
  - when: { event: { name: reaped } }
    within: 60s
    do: [{ rule: { do: drop, message: HANDOVER, to: C, name: nothing given } }, { restart: C }]
  - when: { event: { node: C, name: old-data } }
    within: 60s
    do:
      - kill: A
      - kill: B
      - wipe: A
      - wipe: B
      - end-rule: nothing given
      - restart: A
      - restart: B
  - after: 60s
    do: { get-all: { node: A, keys: 19, client: reader } }
expect:
  - operations: { client: reader, outcome: ok, value: kept, count: 19 }
  - event: { node: C, name: old-data, detail: { became: taken back }, count: 1 }
  - explained-reads: true
