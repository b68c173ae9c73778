name: The last zone is late, and the Merkle trees follow it
about: >
  Five of six nodes would be enough for a resync, but the ring is not known without F. Afterwards the same nodes have
  other ranges, in which their replicas are equal.
cluster:
  nodes: [A, B, C, D, E, F]
  zones: { a: [A, D], b: [B, E], c: [C, F] }
  zoneAware: false
  replication: { antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do: { fill: { node: A, keys: 40, value: v } }
  - do: [{ kill: A }, { kill: B }, { kill: C }, { kill: D }, { kill: E }, { kill: F }]
  - do: { settings: { zoneAware: true } }
  - do: [{ restart: A }, { restart: B }, { restart: C }, { restart: D }, { restart: E }]
  - { after: 15s, do: [{ get-all: { node: A, keys: 3, client: early } }, { restart: F }] }
  - when: { settled: true }
    do:
      [
        { compare: { node: A, with: B } },
        { compare: { node: C, with: D } },
        { compare: { node: E, with: F } },
      ]
end: 2s
expect:
  - operations: { client: early, outcome: ok, count: 0 }
  - event: { type: send, name: COMPARED, at-least: 3 }
  - event: { type: send, name: COMPARE_KEYS, count: 0 }
