name: Merkle trees find what differs
lesson: 15
summary: Two replicas look for one stale key among a thousand.
setting: >
  A and B hold the same 1,000 keys. Each keeps a Merkle tree: a hash over all keys, below it hashes over 16 parts,
  and so on.
predict: B misses one write. How many hashes must A and B compare to find that key?
choices: [About 10, About 40, About 500, "All 1,000"]
right: About 40
answer: One key in 1,000 differs. Comparing 39 hashes finds it.
about: >
  Nobody reads the stale key, so read repair does not help. Sending everything would move 1,000 values to repair one.
  So each node keeps a tree of hashes. Equal hashes mean equal data, and only a branch whose hashes differ is opened.
  The work grows with the depth of the tree, and each further level holds 16 times as many keys. Two of the 39 hashes
  are not drawn. The nodes compare one root over all their ranges, and then the root of each range; here there is only
  one range. And they compare the key a second time before they send it, because a write that is still under way looks
  the same.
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
      - rule: { do: drop, message: REPLICATE, to: B, name: not to B }
      - put: { node: A, key: "cart:ada", value: milk, w: 1 }
    caption: A client writes milk, and the copy for B is lost. Neither node knows which key differs.
    look: [write]
    show: merkle
  - after: 1s
    do: { compare: { node: A, with: B } }
    caption: A and B compare their root hashes. They differ, so some key must differ.
    look: [roots compared]
    until: roots compared
  - when: { event: { node: A, name: exchange-ended } }
    within: 30s
    do: { end-rule: not to B }
    caption: They compare the 16 branches below the root, and open only the one that differs.
    look: [branches compared]
    until: branches compared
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
  - caption: Equal hashes mean equal data. So each level rules out 15 of 16 parts of what is left.
    look: [branches compared]
    until: keys asked
  - caption: At the bottom only a few keys are left. Of all 1,000 values, just one is sent.
    look: [ended]
changes:
  - instead: "B misses one write: only unequal hashes are opened"
    what: "B misses no write: nothing is opened"
    set: { steps.2.do.1.rule.do: duplicate }
    answer: When nothing differs, one hash is enough to know it.
    proof: { look: [ended], until: ended }
    expect:
      - exchange: { node: A, with: B, outcome: equal, keys: { count: 0 }, hashes: { count: 1 } }
  - instead: "B misses one write: only unequal hashes are opened"
    what: "B misses three writes: three paths are opened"
    set:
      steps.2.do:
        - rule: { do: drop, message: REPLICATE, to: B, name: not to B }
        - put: { node: A, key: "cart:ada", value: milk, w: 1 }
        - put: { node: A, key: key-17, value: milk, w: 1 }
        - put: { node: A, key: key-500, value: milk, w: 1 }
    answer: Three keys take 84 hashes. The work grows with the number of differences.
    proof: { look: [ended], until: ended }
    expect:
      - exchange: { node: A, with: B, outcome: repaired, keys: { count: 3 }, hashes: { count: 84 } }
