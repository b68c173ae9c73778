name: Last write wins loses a write
lesson: 6
setting: >
  Two keys, “lww” and “siblings”. While the network is cut, C writes both first, and A writes both later. The
  clock on C's wall is five seconds fast. Of “lww” the store keeps the write with the latest timestamp, of
  “siblings” every write that no other has replaced.
predict: >
  The writes at A came last. What does each key hold after the cut has healed?
answer: >
  “lww” holds only the earlier write, because C's clock was fast. “siblings” holds both.
about: >
  Two keys, the same story: while the network is cut, C writes first and A writes later, and then the cut heals. The
  wall clock of C is five seconds fast. Under "lww" the higher stamp wins: the later write, acknowledged and newer in
  real time, is thrown away, and nobody is told but the trace. Under "siblings" the same two writes are concurrent,
  and both are there.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 1
  replication:
    conflicts: { lww: last-write-wins }
steps:
  - do:
      - clock: { node: C, offset: 5s }
      - partition: { groups: [[A, B], [C]] }
  - do:
      - put: { node: C, key: lww, value: first, client: at C }
      - put: { node: C, key: siblings, value: first, client: at C }
  - after: 50ms
    do:
      - put: { node: A, key: lww, value: later, client: at A }
      - put: { node: A, key: siblings, value: later, client: at A }
  - do: { heal: cuts }
  - when: { settled: true }
    do:
      - get: { node: B, key: lww, r: 3, client: reader, as: winner }
      - get: { node: B, key: siblings, r: 3, client: reader, as: both }
  - when: { event: { node: C, name: stored, key: siblings, nth: 1 } }
    do: { get: { node: B, key: lww, r: 3, client: reader } }
end: 500ms
label:
  cut: { action: partition }
  first at C: { node: C, name: reply, op: put, key: lww }
  later at A: { node: A, name: reply, op: put, key: lww }
  healed: { action: heal }
expect:
  - order: [cut, first at C, later at A, healed]
  - operations: { f: put, outcome: ok, count: 4 }
  - operations: { as: winner, outcome: ok, value: first, count: 1 }
  - operations: { as: winner, outcome: ok, value: later, count: 0 }
  - lost-writes: { key: lww, count: 1 }
  - event: { name: discarded, key: lww }
  - operations: { as: both, outcome: ok, value: first, count: 1 }
  - operations: { as: both, outcome: ok, value: later, count: 1 }
  - lost-writes: { key: siblings, count: 0 }
