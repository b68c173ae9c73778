name: raft-commit-min, by hand
cluster:
  kind: raft-commit-min.js
  nodes: [A, B, C]
byHand: true
exact:
  seed: 1
steps:
  - do: { fire: { node: C, timer: election } }
  - do: { deliver: { message: ASK, from: C, to: A } }
  - do: { deliver: { message: VOTE, from: A, to: C } }
  - do: { act: { node: C, action: write, value: v1 } }
  - do: { deliver: { message: APPEND, from: C, to: A, nth: 2 } }
  - do: { act: { node: C, action: write, value: v2 } }
  - do: { deliver: { message: APPEND, from: C, to: B, nth: 2 } }
  - do: { fire: { node: B, timer: election } }
  - do: { deliver: { message: ASK, from: B, to: A } }
  - do: { deliver: { message: VOTE, from: A, to: B } }
  - do: { act: { node: B, action: write, value: v3 } }
  - do: { deliver: { message: APPEND, from: B, to: A, nth: 2 } }
  - do: { deliver: { message: STORED, from: A, to: B } }
  - do: { fire: { node: B, timer: beat } }
  - do: { deliver: { message: APPEND, from: B, to: C, nth: 3 } }
expect:
  - always: one entry is applied at an index
