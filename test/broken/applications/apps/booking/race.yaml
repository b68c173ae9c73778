name: booking race
cluster: { kind: ./system.yaml }
load: { workload: ./workload.ts, for: 4s, rate: 50, clients: 8 }
storm: { for: 4s, every: 500ms, longest: 1s, faults: [delay] }
calm: 0
