# yaml-language-server: $schema=../scenario.schema.json
name: Merkle trees
lesson: 15
summary: Two replicas look for one stale key among a thousand.
setting: >
  A and B hold the same 1,000 keys. Each keeps a Merkle tree: a hash over all keys, below it hashes over 16 parts,
  and so on.
predict: B misses one write. How many hashes must A and B compare to find that key?
choices: [About 10, About 40, About 500, "All 1,000"]
right: About 40
answer: One key in 1,000 differs. Comparing 37 hashes finds it.
about: >
  Nobody reads the stale key, so read repair does not help. Sending everything would move 1,000 values to repair one.
  So each node keeps a tree of hashes. Equal hashes mean equal data, and only a branch whose hashes differ is opened.
  The work grows with the depth of the tree, and each further level holds 16 times as many keys. The nodes count 39
  comparisons for the 37 hashes. They compare all keys twice at the top: as the root of all their ranges, and as the
  root of their only range. And they compare the stale key a second time before they send it, because a write that is
  still in flight looks the same.
cluster:
  nodes: [A, B]
  n: 2
  r: 1
  w: 2
  replication: { hints: false, readRepair: off, antiEntropyInterval: 0 }
steps:
  - do:
      - fill: { node: A, keys: 999, prefix: key-, value: bread }
      - put: { node: A, key: "cart:ada", value: bread }
  - do:
      - rule: { do: drop, message: REPLICATE, to: B }
      - put: { node: A, key: "cart:ada", value: milk, w: 1 }
    caption: A client writes milk, and the message to B is lost. Neither node knows which key differs.
    look: [write]
    show: merkle
  - after: 1s
    do: { compare: { node: A, with: B } }
    caption: A and B compare their root hashes. The hashes differ, so some key must differ.
    look: [roots compared]
    until: roots compared
  - when: { event: { node: A, name: exchange-ended } }
    within: 30s
    do: { note: The comparison is over. }
    caption: They compare the 16 branches below the root, and open only the one that differs.
    look: [branches compared]
    until: branches compared
    slides:
      - caption: One level down, again one of 16 branches differs. It has 4 keys.
        look: [keys asked]
        until: keys asked
      - caption: They compare the hashes of these keys. A sends B the one that differs.
        look: [ended]
        until: ended
label:
  write: { node: A, name: stored, key: "cart:ada", nth: 2 }
  roots compared: { node: A, type: receive, name: COMPARED }
  branches compared: { node: A, type: receive, name: COMPARED, nth: 3 }
  keys asked: { node: A, type: send, name: COMPARE_KEYS }
  ended: { node: A, name: exchange-ended }
expect:
  - operations: { f: put, outcome: ok, count: 1001 }
  - exchange: { node: A, with: B, outcome: repaired, keys: { count: 1 }, hashes: { count: 39 } }
  - state: { node: B, key: "cart:ada", values: [milk] }
picture:
  merkle: {}
proof:
  look: [ended]
  until: ended
why:
  - caption: Equal hashes mean equal data. So each level of branches rules out 15 of 16 parts of what is left.
    look: [branches compared]
    until: keys asked
  - caption: At the bottom only a few keys are left. Of all 1,000 values, just one is sent.
    look: [ended]
changes:
  - instead: "B misses one write: only unequal hashes are opened"
    what: "B misses no write: nothing is opened"
    set: { steps.2.do.1: null }
    answer: When nothing differs, one hash is enough to know it.
    proof: { look: [ended], until: ended }
    expect:
      - exchange: { node: A, with: B, outcome: equal, keys: { count: 0 }, hashes: { count: 1 } }
  - instead: "B misses one write: only unequal hashes are opened"
    what: "B misses three writes: three paths are opened"
    set:
      steps.2.do:
        - rule: { do: drop, message: REPLICATE, to: B }
        - put: { node: A, key: "cart:ada", value: milk, w: 1 }
        - put: { node: A, key: key-17, value: milk, w: 1 }
        - put: { node: A, key: key-500, value: milk, w: 1 }
    answer: Finding three stale keys takes 80 hashes. The work grows with the number of differences.
    proof: { look: [ended], until: ended }
    expect:
      - exchange: { node: A, with: B, outcome: repaired, keys: { count: 3 }, hashes: { count: 84 } }
