# yaml-language-server: $schema=../scenario.schema.json
name: Last write wins
lesson: 6
summary: Two writes conflict, and timestamps decide.
setting: >
  Two replicas store a key, and a write needs only one of them. Of two writes, the one with the higher timestamp
  wins. The clock of B is five seconds ahead.
predict: During a partition, B writes first, and A a second later. What is left afterwards?
choices: [The first write, The later write, Both writes]
right: The first write
answer: The later write is thrown away, because the clock of B is 5 seconds ahead.
about: >
  “Last” means the highest timestamp, and clocks differ. So a write that was acknowledged, and is newer in real time,
  can be thrown away, and no client is told. Even with perfect clocks, one of two concurrent writes is lost. A store
  that keeps both as siblings loses nothing, and leaves the choice to the reader.
cluster:
  nodes: [A, B]
  n: 2
  r: 1
  w: 1
  replication:
    conflicts: { k: last-write-wins }
    hints: false
    antiEntropyInterval: 0
steps:
  - do: { clock: { node: B, offset: 5s } }
  - do:
      - partition: { groups: [[A], [B]] }
      - put: { node: B, key: k, value: first, client: at B }
    caption: A partition begins. B takes a write, and stamps it with its clock.
    look: [first]
    until: first
  - after: 1s
    do: { put: { node: A, key: k, value: later, client: at A } }
    caption: One second later, A takes a write. Both clients are told “ok”.
    look: [later]
  - do: { heal: cuts }
  - when: { settled: true }
    do: { compare: { node: B, with: A } }
    caption: The partition heals, and the nodes compare the key. B sends “first”, and A discards “later”.
    look: [they meet]
    until: they meet
  - when: { event: { node: B, name: exchange-ended } }
    do: { get: { node: A, key: k, r: 2, client: reader, as: read } }
label:
  cut: { action: partition }
  first: { node: B, name: request, op: put, key: k }
  later: { node: A, name: request, op: put, key: k }
  healed: { action: heal }
  compared: { node: B, type: send, name: COMPARE_KEYS, nth: 2 }
  repair: { node: B, type: send, name: REPAIR }
  they meet: { node: A, name: stored, key: k, nth: 2 }
expect:
  - order: [cut, first, later, healed, they meet]
  - operations: { f: put, outcome: ok, count: 2 }
  - operations: { as: read, values: [first], count: 1 }
  - lost-writes: { key: k, count: 1 }
  - event: { node: A, name: discarded, key: k }
picture:
  diagram:
    only: [first, later, they meet]
    hide: [{ name: REPLICATE }, { name: REPAIRED }]
    say:
      first: { text: "write “{value}”: ok", note: "stamp {wall}" }
      later: { text: "write “{value}”: ok", note: "stamp {wall}" }
      compared: compare
      repair: { text: "", on: message }
      they meet: discarded
proof:
  asked: [they meet]
  look: [first, later, they meet]
  until: they meet
  picture: { diagram: { say: { they meet: { text: discarded, note: lower stamp } } } }
why:
  - caption: The writes are concurrent. Neither writer had seen the other value, so neither meant to replace it.
    look: [first, later]
    picture: { diagram: { concurrent: [first, later], say: { they meet: "" } } }
changes:
  - instead: "Last write wins: B's clock gives “first” the higher stamp"
    what: "Concurrent writes are kept as siblings: clocks do not count"
    set: { cluster.replication.conflicts: null }
    answer: With siblings nothing is lost, whatever the clocks say.
    before:
      look: [they meet]
      picture:
        { diagram: { say: { first: "write “{value}”", later: "write “{value}”", they meet: discarded } } }
    proof:
      look: [they meet]
      until: they meet
      picture:
        diagram:
          versions: true
          say:
            {
              first: "write “{value}”",
              later: "write “{value}”",
              they meet: { text: keeps both, tone: good },
            }
    expect:
      - order: [healed, they meet]
      - operations: { as: read, values: [first, later], count: 1 }
      - lost-writes: { key: k, count: 0 }
