# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A cut and a restart
about: >
  C misses a cluster snapshot. The first node that it hears again was restarted after its own cut.
cluster:
  nodes: [A, B, C]
  requestTimeout: 5s
  replication:
    raft: { electionTimeout: 10m, preVote: false }
steps:
  - do: { transfer: { to: A } }
  - do: { kill: C }
  - do: { cluster-snapshot: { node: B, as: snapshot } }
  - do: [{ kill: A }, { kill: B }]
  - do: { restart: { node: C } }
  - do: { restart: { node: B } }
  - do: { tell: { node: B, to: C, text: hello } }
  - when: { event: { node: C, type: receive, name: TELL } }
    do: { note: C has heard from B. }
expect:
  - operations: { as: snapshot, outcome: ok, count: 1 }
  - consistent-cuts: true
