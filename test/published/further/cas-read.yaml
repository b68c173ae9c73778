name: cas-read, by hand
cluster:
  kind: cas-read.js
  nodes: [K, A, B, C]
byHand: true
steps:
  - do: { act: { node: K, action: request } }
  - do: { deliver: { message: PREPARE, from: K, to: C } }
  - do: { deliver: { message: PROMISE, from: C, to: K } }
  - do: { deliver: { message: PREPARE, from: K, to: A } }
  - do: { deliver: { message: PROMISE, from: A, to: K } }
  - do: { deliver: { message: PROPOSE, from: K, to: C } }
  - do: { fire: { node: K, timer: giveUp } }
  - do: { act: { node: K, action: request } }
  - do: { deliver: { message: PREPARE, from: K, to: A } }
  - do: { deliver: { message: PREPARE, from: K, to: B, nth: 2 } }
  - do: { deliver: { message: PROMISE, from: B, to: K } }
  - do: { deliver: { message: PROMISE, from: A, to: K } }
  - do: { act: { node: K, action: request } }
  - do: { deliver: { message: PREPARE, from: K, to: A } }
  - do: { deliver: { message: PROMISE, from: A, to: K } }
  - do: { deliver: { message: PREPARE, from: K, to: C, nth: 2 } }
  - do: { deliver: { message: PROMISE, from: C, to: K } }
  - do: { deliver: { message: PROPOSE, from: K, to: C } }
  - do: { deliver: { message: PROPOSE, from: K, to: A, nth: 2 } }
  - do: { deliver: { message: ACCEPTED, from: A, to: K } }
  - do: { deliver: { message: ACCEPTED, from: C, to: K, nth: 2 } }
expect:
  - always: reads agree
