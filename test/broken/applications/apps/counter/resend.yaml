name: counter resend
cluster: { kind: ./system.yaml }
load: { workload: ./workload.js, for: 6s, rate: 40, clients: 8 }
storm: { for: 6s, every: 1s, longest: 1500ms, faults: [lose-answers] }
