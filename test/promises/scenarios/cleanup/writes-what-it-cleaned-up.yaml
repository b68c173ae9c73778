name: A node writes a key that it has cleaned up
about: >
  A has forgotten its first write of k3, and is restarted. Its second write, as a stand-in, has not seen the
  first one and must not hide it.
cluster:
  nodes: [A]
  n: 1
  r: 1
  w: 1
  requestTimeout: 2s
  replication: { autoCleanup: true, antiEntropyInterval: 0 }
rarePaths: false
steps:
  - do: [{ put: { node: A, key: k3, value: first } }, { add: B }]
  - { when: { event: { name: cleaned-up } }, do: { note: A has dropped k3. } }
  - { after: 100ms, do: [{ restart: A }, { isolate: B }] }
  - when: { event: { node: A, about: B, status: dead } }
    do: [{ put: { node: A, key: k3, value: second, context: blind, sloppy: true } }, { heal: all }]
end: 15s
expect:
  - state: { node: B, key: k3, values: [first, second] }
  - explained-reads: true
