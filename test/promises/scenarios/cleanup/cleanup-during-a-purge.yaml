name: A node cleans up between the question of a purge and its answer
about: >
  A has just sent its old copy of k3, so the tombstone must stay for another lifetime.
cluster:
  nodes: [A]
  n: 1
  r: 1
  w: 1
  requestTimeout: 10s
  replication: { autoCleanup: true, antiEntropyInterval: 0, tombstoneLifetime: 25s, hintLifetime: 1s }
rarePaths: false
steps:
  - do:
      - put: { node: A, key: k3, value: deleted }
      - rule: { do: drop, message: OFFER, nth: 1 }
      - rule: { do: delay, by: 8s, message: REAP_ASK }
      - rule: { do: drop, message: CATCH_UP }
      - add: B
  - { when: { settled: true }, do: { delete: { node: B, key: k3 } } }
  - { when: { event: { name: cleaned-up } }, within: 90s, do: { note: A has dropped k3. } }
end: 10s
label:
  cleanup: { name: cleaned-up }
  answer: { name: REAP_ANSWER, type: receive, after: cleanup }
expect:
  - before: [cleanup, answer]
  - event: { name: reaped, count: 0 }
