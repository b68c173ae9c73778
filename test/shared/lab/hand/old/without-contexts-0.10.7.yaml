# Saved from a session of the lab. Play it with lightcone simulate, run or hunt, or drop it on the window.
# - Rare paths are off, because on them any request may time out.
name: By hand
rarePaths: false
cluster:
  nodes: 3
  "n": 3
  r: 2
  w: 2
  requestTimeout: 2s
  traceClients: true
  replication: { antiEntropyInterval: 0ms, conflicts: { views: counter } }
steps:
  - at: 0ms
    do: { pace: slow-network }
  - at: 1s
    do: { hold: all }
  - background: true
    do: { put: { node: node-1, key: views, value: "7", as: write 7, client: client-3 } }
  - do: { deliver-all: {} }
  - background: true
    do: { put: { node: node-2, key: views, value: "8", as: write 8, client: client-5 } }
  - do: { deliver: { message: REPLICATE, from: node-2, to: node-1, key: views } }
  - do: { deliver: { message: REPLICATE_ACK, from: node-1, to: node-2, key: views } }
  - do: { deliver: { message: REPLICATE, from: node-2, to: node-3, key: views } }
  - do: { deliver: { message: REPLICATE_ACK, from: node-3, to: node-2, key: views } }
  - background: true
    do: { put: { node: node-1, key: cart, value: milk, as: write milk, client: client-10 } }
  - do: { deliver: { message: REPLICATE, from: node-1, to: node-2, key: cart } }
  - do: { deliver: { message: REPLICATE_ACK, from: node-2, to: node-1, key: cart } }
  - background: true
    do: { delete: { node: node-3, key: cart, as: delete cart, client: client-13 } }
  - do: { deliver: { message: REPLICATE, from: node-3, to: node-2, key: cart } }
  - do: { deliver: { message: REPLICATE_ACK, from: node-2, to: node-3, key: cart } }
  - do: { release: all }
expect:
  - operations: { as: write 7, outcome: ok, count: 1 }
  - operations: { as: write 8, outcome: ok, count: 1 }
  - operations: { as: write milk, outcome: ok, count: 1 }
  - operations: { as: delete cart, outcome: ok, count: 1 }
