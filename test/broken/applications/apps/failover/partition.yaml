name: failover partition
cluster: { kind: ./system.yaml }
load: { workload: ../counter/workload.js, for: 10s, rate: 20, clients: 4 }
steps:
  - { after: 1s, do: { partition: { groups: [[A, app-1], [B, C, app-2]] } } }
  - { after: 8s, do: { heal: all } }
