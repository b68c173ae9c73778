name: wallet recommit
cluster: { kind: ./system.yaml, settings: { mode: recommit } }
load: { workload: ./workload.js, for: 6s, rate: 40, clients: 8 }
# On a slow link, a reset often meets a COMMIT on its way.
steps:
  - do: { link: { to: db, latency: 40ms } }
storm: { for: 6s, every: 500ms, faults: [reset] }
