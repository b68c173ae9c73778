name: between, by hand
cluster:
  kind: between.js
  nodes: [S, A, B]
byHand: true
steps:
  - do:
      - crash: { node: S, sends: 1 }
      - act: { node: S, action: put }
  - do: { deliver: { message: DATA, from: S, to: A } }
  - do: { restart: S }
  - do: { deliver: { message: DONE, from: S, to: A } }
  - do: { deliver: { message: DONE, from: S, to: B } }
expect:
  - always: replicas that never crashed agree
