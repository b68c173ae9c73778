name: jobs stalled
cluster: { kind: ./system.yaml }
load: { workload: ./workload.js, for: 10s, rate: 15, clients: 8 }
storm: { for: 10s, every: 1s, longest: 3s, faults: [pause] }
