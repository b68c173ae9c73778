# yaml-language-server: $schema=../scenario.schema.json
name: A zone outage
about: >
  Six nodes run in three zones, and clients send requests to all of them. Zone eu-c is cut off for 10 s. Every key has
  one replica in each zone, so the other two zones keep a quorum, and no request to their nodes fails. Compare it with
  `zoneAware=false`: about a fifth of the keys then have two of their three replicas in eu-c.
rarePaths: false
cluster:
  nodes: 6
  zones: [eu-a, eu-b, eu-c]
  zoneLatency: 2ms
load:
  rate: 40
  for: 18s
  keys: 500
  client: { timeout: 2s, retries: 0 }
steps:
  - { at: 3s, do: { isolate-zone: eu-c } }
  - { at: 13s, do: { heal: cuts } }
expect:
  - operations: { node: node-1, outcome: ok, share: 1 }
  - operations: { node: node-2, outcome: ok, share: 1 }
  - operations: { node: node-4, outcome: ok, share: 1 }
  - operations: { node: node-5, outcome: ok, share: 1 }
  - no-lost-writes: true
