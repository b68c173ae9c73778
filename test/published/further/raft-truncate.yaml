name: raft-truncate, by hand
cluster:
  kind: raft-truncate.js
  nodes: [A, B, C]
byHand: true
exact:
  seed: 1
steps:
  - do: { fire: { node: A, timer: election } }
  - do: { deliver: { message: ASK, from: A, to: B } }
  - do: { deliver: { message: VOTE, from: B, to: A } }
  - do: { act: { node: A, action: write, value: v1 } }
  - do: { deliver: { message: APPEND, from: A, to: C, nth: 2 } }
  - do: { deliver: { message: STORED, from: C, to: A } }
  - do: { deliver: { message: APPEND, from: A, to: C } }
  - do: { fire: { node: B, timer: election } }
  - do: { deliver: { message: ASK, from: B, to: C } }
  - do: { deliver: { message: VOTE, from: C, to: B } }
  - do: { act: { node: B, action: write, value: v2 } }
  - do: { deliver: { message: APPEND, from: B, to: A, nth: 2 } }
  - do: { deliver: { message: STORED, from: A, to: B } }
expect:
  - always: one entry is applied at an index
