name: booking retry
cluster: { kind: ./system.yaml }
load: { workload: ./workload.ts, for: 4s, rate: 50, clients: 8 }
steps:
  - { after: 500ms, do: { lose-answers: { to: db, share: 0.5 } } }
  - { after: 3s, do: { heal: all } }
calm: 0
