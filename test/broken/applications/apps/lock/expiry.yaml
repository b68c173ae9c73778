name: lock expiry
cluster: { kind: ./system.yaml }
load: { workload: ../wallet/workload.js, for: 10s, rate: 40, clients: 8 }
storm: { for: 10s, every: 1s, longest: 1500ms, faults: [pause] }
