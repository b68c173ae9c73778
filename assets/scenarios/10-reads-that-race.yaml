# yaml-language-server: $schema=../scenario.schema.json
name: A read races with replication
lesson: 10
setting: >
  Three replicas, W = 1 and R = 1. Messages from A to C take between 5 and 35 ms. A client
  writes k at A, and 20 ms later another client reads k at C.
predict: >
  Does the read see the write?
answer: >
  That depends on the seed. A read after the write has reached C always does.
about: >
  Nothing is broken here, and nothing differs between two runs but the time that one message takes. That is enough to
  change what a client is told, so one run that went well proves little. Under Recordings, compare two seeds side by
  side.
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 1
  replication: { readRepair: off, hints: false, antiEntropyInterval: 0 }
steps:
  - do: { link: { from: A, to: C, latency: { min: 5ms, max: 35ms } } }
  - do: { put: { node: A, key: k, value: new, client: writer } }
  - after: 20ms
    do: { get: { node: C, key: k, client: reader } }
  - after: 500ms
    do: { get: { node: C, key: k, client: reader, as: second } }
end: 100ms
expect:
  - operations: { as: second, outcome: ok, value: new, count: 1 }
