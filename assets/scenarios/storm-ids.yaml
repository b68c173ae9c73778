# yaml-language-server: $schema=../scenario.schema.json
name: Unique ids in a storm
about: >
  Clients ask every node for ids while nodes are killed, paused and cut off, their disks lose what was not flushed, and
  their wall clocks jump. No id may ever be handed out twice. Ids come from a durable counter, so none of these faults
  may cause a duplicate. To see what happens without it, play "Unique numbers and a crash".
cluster:
  nodes: 5
load:
  clients: 5
  rate: 50
  for: 20s
  mix: { put: 0, get: 0, mint: 1 }
storm:
  for: 20s
  every: 500ms
  faults: [kill, pause, partition, isolate, one-way, loss, duplicate, reorder, delay, clock, slow-disk, tear]
calm: 5s
expect:
  - operations: { f: mint, outcome: ok, at-least: 100 }
  - unique-ids: true
