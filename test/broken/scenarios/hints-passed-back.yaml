# yaml-language-server: $schema=../../../assets/scenario.schema.json
name: Hints passed back
about: >
  The only owner of some keys is down, and can get them only by hints. A leaves and passes its hints to B, whose
  acknowledgement is lost. B begins to leave while A sends them again.
cluster:
  nodes: [A, B, C, D]
  n: 1
  r: 1
  w: 1
  requestTimeout: 1s
  replication: { sloppy: true, readRepair: off, antiEntropyInterval: 0 }
steps:
  - do: { kill: D }
  - after: 20s
    do: { fill: { node: A, keys: 40 } }
  - when: { idle: true }
    do:
      - rule: { do: drop, message: HINTS_ACK, from: B, nth: 1 }
      - rule: { do: delay, by: 300ms }
      - stop: A
    background: true
  - after: 2s
    do: { stop: B }
  - after: 15s
    do: [{ heal: all }, { restart: A }, { restart: B }, { restart: D }]
  - after: 20s
    do: { get: { node: D, key: key-10, as: afterwards } }
expect:
  - operations: { as: afterwards, outcome: ok, value: value, count: 1 }
  - event: { name: hints-passed, at-least: 1 }
  - operations: { f: put, outcome: ok, count: 40 }
