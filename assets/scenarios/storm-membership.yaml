# yaml-language-server: $schema=../scenario.schema.json
name: Membership in a storm
about: >
  Seven nodes are killed, paused and cut off from each other, and their messages are lost, duplicated and reordered.
  When the storm is over, all find each other again. Then one is killed for good. No node that is running and reachable
  may be declared dead, and every node must detect the killed node.
cluster:
  nodes: 7
storm:
  for: 20s
  every: 1s
  faults: [kill, pause, partition, isolate, one-way, flap, loss, duplicate, reorder, delay, clog, clock]
calm: 30s
steps:
  - at: 38s
    do: { kill: node-3 }
expect:
  - event: { type: local, name: member, about: node-3, status: dead, at-least: 6 }
  - membership: both
  - settled: true
