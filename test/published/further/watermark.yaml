name: watermark, by hand
cluster:
  kind: watermark.js
  nodes: [Z, A, B]
byHand: true
steps:
  - do: { act: { node: A, action: produce, value: v1 } }
  - do: { fire: { node: Z, timer: session } }
  - do: { deliver: { message: FETCH, from: B, to: A } }
  - do: { deliver: { message: RECORDS, from: A, to: B } }
  - do: { fire: { node: B, timer: fetch } }
  - do: { deliver: { message: FETCH, from: B, to: A } }
  - do: { kill: B }
  - do: { restart: B }
  - do: { deliver: { message: LEAD, from: Z, to: B } }
expect:
  - always: the new leader has all acknowledged records
