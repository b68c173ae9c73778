name: A member starts without its zone
about: Its own disk refuses it. With its zone, it starts again.
cluster:
  nodes: [A, B, C, D]
  zones: [a, b]
rarePaths: false
planned:
  faults:
    - { at: 0s, do: { settings: { node: A, zoneAware: false } } }
    - { at: 0s, do: { restart: A } }
    - { at: 1s, do: { settings: { node: A, zoneAware: true } } }
    - { at: 1s, do: { restart: A } }
  operations: []
end: 5s
expect:
  - event: { name: exited, detail: { node: A, code: 1 }, count: 1 }
  - settled: true
