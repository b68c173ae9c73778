# One refund, whose first write loses its response.
name: Refunds
cluster: { kind: ./system.yaml }
load:
  workload: ./workload.js
  for: 200ms
  replay: [{ id: 15, at: 100ms, client: 1, f: refund, key: order-15, draws: [15] }]
calm: 0
planned:
  faults:
    - { at: 0ms, do: { lose-answers: { callers: nodes, times: 1 } } }
    - { at: 500ms, do: { lose-answers: { share: 0 } } }
  until: 500ms
  awaitLoss: 10s
expect: [{ check: { model: workload } }]
