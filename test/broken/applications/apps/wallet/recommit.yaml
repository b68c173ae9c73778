name: wallet recommit
cluster: { kind: ./system.yaml, settings: { mode: recommit } }
load: { workload: ./workload.js, for: 6s, rate: 40, clients: 8 }
storm: { for: 6s, every: 1s, longest: 1500ms, faults: [lose-answers, reset, delay, partition] }
