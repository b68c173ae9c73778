# yaml-language-server: $schema=../scenario.schema.json
name: Power cut, with the fix
lesson: 23
setting: >
  The same room, the same ten writes, the same power cut. One setting differs: each node waits for its disk before
  it acknowledges a write.
predict: >
  Three nodes acknowledged ten writes, and then the power went. How many of the ten are there this time?
answer: >
  All ten.
about: >
  The same as "Power cut" but for one setting: each node flushes a write to its disk before it acknowledges it. The
  power goes at the same moment. What was being written then may be a torn write, which is dropped at the restart; but
  nobody had been told that it was safe. Everything that was acknowledged is there, on all three. It costs a flush for
  each write, or for each batch of writes (group commit). Only writes are worth a flush: a node's clock goes to the disk
  with them, and what it counted after the last one is lost. So A's first events after the start bear numbers that it
  had used before, and the timeline marks them. No write is among those numbers.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 2
  w: 3
  storage: { sync: commit }
steps:
  - do: { fill: { node: A, keys: 10, prefix: "key-", value: promised } }
  - when: { idle: true }
    do:
      - disk: { node: A, tear: true }
      - disk: { node: B, tear: true }
      - disk: { node: C, tear: true }
      - kill: A
      - kill: B
      - kill: C
  - do:
      - restart: A
      - restart: B
      - restart: C
  - when: { settled: true }
    do: { get: { node: A, key: key-1, r: 3, client: reader, as: read } }
label:
  dark: { action: kill, node: C }
  starts again: { node: A, name: start, nth: 2 }
expect:
  - order: [dark, starts again]
  - operations: { f: put, outcome: ok, count: 10 }
  - operations: { as: read, outcome: ok, value: promised, count: 1 }
  - lost-writes: { count: 0 }
