# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A joiner that entered unheard is stopped and started
about: >
  The others give its join up and write without it. The restart must not make it serve.
rarePaths: false
cluster:
  nodes: [A, B, C]
  n: 3
  r: 1
  w: 3
  replication: { hints: false, readRepair: off, antiEntropyInterval: 0 }
network: { latency: { min: 10ms, max: 10ms } }
steps:
  - do: { rule: { do: hold, message: HANDOVER_DONE, name: reports } }
  - { background: true, do: { add: J } }
  - after: 2s
    do: [{ rule: { do: drop, message: TOPOLOGY, from: J, name: unheard } }, { end-rule: reports }]
  - { after: 100ms, do: { isolate: J } }
  - { background: true, do: { stop: J } }
  - { after: 15s, do: { fill: { node: A, keys: 20 } } }
  - do: { restart: J }
  - { after: 1s, do: { get-all: { node: J, keys: 5 } } }
  - do: { heal: all }
  - { after: 8s, do: { get-all: { node: J, keys: 5 } } }
expect:
  - fresh-reads: true
  - operations: { f: put, outcome: ok, at-least: 20 }
