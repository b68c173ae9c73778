# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A joiner enters, and nobody hears of it
about: >
  The others give its join up and write without it. With R = 1, it must not answer reads from its own copy. When it
  reaches them again, their answers must not let it serve.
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
  - { after: 8s, do: { fill: { node: A, keys: 20 } } }
  - do: [{ rule: { do: drop, message: TOPOLOGY, to: J } }, { end-rule: unheard }, { heal: cuts }]
  - { after: 8s, do: { get-all: { node: J, keys: 5 } } }
expect:
  - fresh-reads: true
  - operations: { f: put, outcome: ok, at-least: 20 }
