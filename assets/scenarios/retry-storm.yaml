# yaml-language-server: $schema=../scenario.schema.json
name: A retry storm
about: >
  Five nodes admit 20 requests a second each, and the clients send 60 in all. Two nodes pause for 8 s. Requests that time
  out are retried on other nodes, whose queues grow until every attempt times out. The nodes then serve only requests
  that their clients have abandoned, so the cluster stays down after the pause has ended: a metastable failure. Compare
  it with `client.retries=0`, `client.budget=500` and `capacity.queue=10`.
rarePaths: false
cluster:
  nodes: 5
  capacity: { rate: 20 }
load:
  rate: 60
  for: 60s
  keys: 100
  client: { timeout: 1s, retries: 3 }
steps:
  - at: 10s
    do: [{ pause: node-4 }, { pause: node-5 }]
  - at: 18s
    do: [{ resume: node-4 }, { resume: node-5 }]
expect:
  - operations: { outcome: ok, at-least: 400, at-most: 1200 }
  - explained-reads: true
  - no-lost-writes: true
