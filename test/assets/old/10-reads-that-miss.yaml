name: R + W ≤ N
lesson: 10
setting: >
  Three replicas, but one is enough for a write (W = 1) and one for a read (R = 1). A client writes three keys at
  A. The copies of “slow” take 2 s, those of “medium” 0.3 s, those of “fast” no time. Another client reads at C:
  at once, and again 0.6 s later.
predict: >
  The copies of three keys reach C after 2 s, after 0.3 s and at once. Which reads at C miss the write?
answer: >
  Those of “slow”. The copy of “medium” is there by the second read, and “fast” is never missed.
about: >
  Three replicas, and one is enough for a write and one for a read. A acknowledges a write when it has it alone; the
  copies follow, slowly. A reader at C meets C alone, who may not have heard. After each write C is read twice: soon,
  and six tenths of a second later. Three keys, three delays of the copies: the longer the copy takes, the larger the
  share of reads that miss a write acknowledged before they began.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 1
  replication: { readRepair: off, hints: false, antiEntropyInterval: 0 }
steps:
  - do:
      - rule: { do: delay, message: REPLICATE, from: A, to: C, key: slow, by: 2s }
      - rule: { do: delay, message: REPLICATE, from: A, to: C, key: medium, by: 300ms }
  - do:
      - put: { node: A, key: slow, value: v, client: writer }
      - put: { node: A, key: medium, value: v, client: writer }
      - put: { node: A, key: fast, value: v, client: writer }
  - do:
      - get: { node: C, key: slow, client: reader }
      - get: { node: C, key: medium, client: reader }
  - after: 600ms
    do:
      - get: { node: C, key: slow, client: reader }
      - get: { node: C, key: medium, client: reader }
      - get: { node: C, key: fast, client: reader }
end: 2s
expect:
  - operations: { f: put, outcome: ok, count: 3 }
  - operations: { f: get, outcome: ok, count: 5 }
  - stale-reads: { key: slow, at-least: 1 }
  - stale-reads: { key: medium, at-most: 1 }
  - stale-reads: { key: fast, count: 0 }
  - converged: true
