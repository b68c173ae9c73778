# yaml-language-server: $schema=../scenario.schema.json
name: Ring against modulo
lesson: 16
summary: A fifth node joins four, and some keys must move.
setting: >
  Four nodes share 30 keys. The hash of a name gives each node and each key one position on a ring. The next node
  clockwise keeps the key.
predict: A fifth node joins. Which keys move to another node?
choices: [Most of the keys, Some keys of every node, Some keys of one node]
right: Some keys of one node
answer: E joins, and takes 5 keys, all from C. All other keys stay where they are.
about: >
  A key belongs to the next node clockwise. So a new node splits one arc in two, and takes only the keys of the part
  that ends at it. If keys were placed by their hash modulo the number of nodes, about four fifths would move, most of
  them between nodes that were there before. With one token for each node, the arcs have very different lengths, and the
  newcomer relieves only one node. Real clusters give each node many tokens (virtual nodes); the lab's default is 150.
cluster:
  nodes: [A, B, C, D]
  n: 1
  r: 1
  w: 1
  virtualNodes: 1
steps:
  - do: { fill: { node: A, keys: 30 } }
  - do: { snapshot: four nodes }
    caption: Each node owns the arc that ends at it, and the keys on that arc.
    picture: { ring: { bars: shares } }
  - do: { add: E }
    caption: E joins. The hash of its name puts it between B and C.
    look: [joins]
    until: joins
    show: { panel: ring, about: E }
  - when: { settled: [A, B, C, D, E] }
    do: { snapshot: five nodes }
    caption: C transfers the keys on the new arc to E.
    look: [handover]
label:
  joins: { action: add, node: E }
  handover: { node: E, name: handover }
expect:
  # This places key-0 to key-29. Key-0 is not written and key-30 is, and both are placed alike.
  - moved:
      from: four nodes
      to: five nodes
      keys: 30
      ring: [0.16, 0.17] # 5 keys
      modulo: [0.76, 0.77] # 23 keys
      gained-only-by: E
  - event: { name: handover, count: 1 }
  - event: { node: E, name: handover, detail: { from: C }, count: 1 }
picture:
  ring: {}
proof:
  look: [handover]
  picture: { ring: { bars: moved } }
why:
  - caption: E splits only the arc of C. For the keys that stay, the next node is still the same.
    look: [joins]
  - caption: With hash modulo n, most keys would move. Each key has the colour of its old node.
    picture: { ring: { placing: modulo } }
changes:
  - instead: "One token per node: one position on the ring"
    what: "32 tokens per node: 32 virtual nodes each"
    set: { cluster.virtualNodes: 32 }
    answer: With many tokens, E takes keys from all four nodes, and the shares are more even.
    before: { picture: { ring: { bars: shares } } }
    proof:
      look: [handover]
      picture: { ring: { bars: shares } }
    expect:
      - event: { node: E, name: handover, detail: { from: A }, count: 1 }
      - event: { node: E, name: handover, detail: { from: B }, count: 1 }
      - event: { node: E, name: handover, detail: { from: C }, count: 1 }
      - event: { node: E, name: handover, detail: { from: D }, count: 1 }
