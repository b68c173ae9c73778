name: A follower catches up with one snapshot while writes go on
about: >
  The snapshot takes so long that the entries after it do not fit into the window of messages. Small values of batch
  and keptEntries only make the run short.
rarePaths: false
cluster:
  nodes: [A, B, C]
  replication: { consistency: strong, raft: { batch: 1, keptEntries: 4, electionTimeout: 500ms } }
load: { clients: 60, rate: 100, for: 2s, keys: 5, mix: { put: 1, get: 0 } }
steps:
  - do: [{ transfer: { to: A } }, { kill: C }]
  - { after: 300ms, do: [{ rule: { do: hold, message: SNAPSHOT, name: slow } }, { restart: C }] }
  - { after: 1200ms, do: { end-rule: slow } }
expect:
  - event: { node: C, name: raft-log, detail: { reason: snapshot }, count: 1 }
