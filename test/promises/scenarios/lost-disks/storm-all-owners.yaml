# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: A storm in which all owners of a key lose their disks together
about: >
  Three of four disks are lost at once, so acknowledged writes are lost too, and the reads during the storm are not
  judged. But the cluster must not wait for ever for the data. Afterwards its replicas agree, and a new write to an old
  key is not taken for one that was lost.
cluster:
  nodes: 4
  n: 3
  r: 2
  w: 2
  replication: { antiEntropyInterval: 1s, tombstoneLifetime: 4s, hintLifetime: 2s }
load: { clients: 3, rate: 8, for: 20s, keys: 3, mix: { put: 3, get: 2, delete: 1 }, contexts: 0.3 }
storm: { for: 20s, every: 1500ms, longest: 6s, faults: [lose-owners, kill, isolate, stop-all] }
calm: 5s
steps:
  - at: 28s
    when: { settled: true }
    within: 40s
    do:
      - put: { node: node-1, key: k1, value: new, client: writer }
      - put: { node: node-2, key: k2, value: new, client: writer }
      - put: { node: node-3, key: k3, value: new, client: writer }
      - get-all: { node: node-4, prefix: k, keys: 3, client: reader }
expect:
  # A rare path may end a put early with a time-out. It must not be refused, and its value must be read all the same.
  # Without rare paths all three are acknowledged, which promises.test.ts checks.
  - operations: { client: writer, outcome: ok, at-least: 2 }
  - operations: { client: writer, outcome: fail, count: 0 }
  - operations: { client: reader, outcome: ok, value: new, count: 3 }
  - converged: true
  - settled: true
  # Every key may be lost, which leaves no read to explain.
  - check: { model: kv, is: any }
