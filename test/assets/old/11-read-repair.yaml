name: Read repair
lesson: 11
setting: >
  Three replicas. A client writes k at A, and one copy is enough (W = 1). The copy for C is lost on the way, and A
  never sends it again.
predict: >
  C has never heard of the write. What has to happen until it has it?
answer: >
  Somebody has to read the key from all three replicas: the read repairs C.
about: >
  The copy of a write for C is lost on the way, and A, whom one copy was enough, never sends it again. Then somebody
  reads the key and asks all three replicas. Two know the write and one does not; the reader is answered, and what
  the answers know together goes to the one that knew less. No client has written anything for it.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 1
  replication: { hints: false, antiEntropyInterval: 0 }
steps:
  - do:
      - rule: { do: drop, message: REPLICATE, from: A, to: C, key: k }
      - put: { node: A, key: k, value: the write, client: writer }
  - do: { get: { node: B, key: k, r: 3, client: reader, as: read } }
  - when: { event: { node: C, name: stored, key: k } }
    do: { note: C has it. }
label:
  lost: { node: A, type: lost, name: REPLICATE, key: k }
  asked: { node: B, name: request, op: get, key: k }
  repair: { node: B, type: send, name: REPLICATE, peer: C, key: k }
  stored at C: { node: C, name: stored, key: k }
expect:
  - operations: { f: put, count: 1 }
  - operations: { as: read, outcome: ok, value: the write, count: 1 }
  - before: [asked, repair, stored at C]
  - order: [lost, asked]
  - event: { type: send, name: REPLICATE, peer: C, op: get, key: k, count: 1 }
  - event: { node: C, name: stored, key: k, count: 1 }
  - state: { node: C, key: k, values: [the write] }
