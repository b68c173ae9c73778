name: An old copy is on its way when its sender has cleaned up
about: >
  The tombstone of k3 is old enough, and A holds nothing any more. But the copy that A has sent for its
  first try is still to arrive.
cluster:
  nodes: [A]
  n: 1
  r: 1
  w: 1
  requestTimeout: 500ms
  replication: { autoCleanup: true, antiEntropyInterval: 0, tombstoneLifetime: 10s, hintLifetime: 1s }
rarePaths: false
steps:
  - do:
      - put: { node: A, key: k3, value: deleted }
      - rule: { do: drop, message: OFFER, name: offers }
      - rule: { do: drop, message: CATCH_UP }
      - rule: { do: delay, by: 8s, message: REPAIR, nth: 1 }
      - add: B
  - { when: { settled: true }, do: { delete: { node: B, key: k3 } } }
  - { after: 11s, do: { end-rule: offers } }
end: 25s
expect:
  - event: { name: cleaned-up }
  - event: { name: reaped }
  - state: { node: B, key: k3, values: [] }
