name: A node writes a key that it has cleaned up because of zones
about: >
  The walk from k4 meets B, A and C. A is skipped, because B is in its zone. So it drops k4, which it would own without
  zones. Its second write, as a fallback node, must not hide the first one.
cluster:
  nodes: [A, C]
  zones: { a: [A, B], c: [C] }
  n: 2
  r: 2
  w: 1
  replication: { autoCleanup: true, antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do: [{ put: { node: A, key: k4, value: first } }, { add: B }]
  - { when: { event: { node: A, name: cleaned-up } }, do: { note: A has dropped k4. } }
  - { after: 100ms, do: [{ restart: A }, { isolate: A }] }
  - after: 10s
    do: [{ put: { node: A, key: k4, value: second, context: blind, sloppy: true } }, { heal: all }]
end: 15s
expect:
  - state: { node: B, key: k4, values: [first, second] }
  - explained-reads: true
