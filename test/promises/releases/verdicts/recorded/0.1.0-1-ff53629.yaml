outcomes:
  check fresh.jsonl --model register:
    verdict: valid
    exitCode: 0
  check stale.jsonl --model register:
    verdict: invalid
    exitCode: 1
  check failed-write-seen.jsonl --model register:
    verdict: invalid
    exitCode: 1
  check open-write-seen.jsonl --model register:
    verdict: valid
    exitCode: 0
  check own-write-missed.jsonl --model session:
    verdict: invalid
    exitCode: 1
  check queue-reordered.jsonl --model queue:
    verdict: invalid
    exitCode: 1
  check id-twice.jsonl --model unique-ids:
    verdict: invalid
    exitCode: 1
  check element-lost.jsonl --model set-full:
    verdict: invalid
    exitCode: 1
  check money-made.jsonl --model bank:
    verdict: invalid
    exitCode: 1
  check append-missed.jsonl --model list-append:
    verdict: invalid
    exitCode: 1
  check only-writes.jsonl --model register:
    verdict: valid
    exitCode: 0
  check only-reads.jsonl --model register:
    verdict: valid
    exitCode: 0
  check unread-key.jsonl --model kv:
    verdict: valid
    exitCode: 0
  check unread-key-and-stale.jsonl --model kv:
    verdict: invalid
    exitCode: 1
  check read-first.jsonl --model causal:
    verdict: valid
    exitCode: 0
  check writes-failed.jsonl --model register:
    verdict: valid
    exitCode: 0
  check cas-failed.jsonl --model register-cas:
    verdict: valid
    exitCode: 0
  check idle-fault.jsonl --model register:
    verdict: valid
    exitCode: 0
  check final-read-failed.jsonl --model register:
    verdict: valid
    exitCode: 0
  check one-transaction.jsonl --model txn-list-append:
    verdict: null
    exitCode: 2
  check one-acquire.jsonl --model mutex:
    verdict: null
    exitCode: 2
  check one-id.jsonl --model unique-ids:
    verdict: valid
    exitCode: 0
  check one-balance.jsonl --model bank:
    verdict: valid
    exitCode: 0
  check transfer-unseen.jsonl --model bank:
    verdict: valid
    exitCode: 0
  check unread-element.jsonl --model set-full:
    verdict: valid
    exitCode: 0
  check lagging-reader.jsonl --model g-set:
    verdict: null
    exitCode: 2
  check empty-set.jsonl --model set-full:
    verdict: valid
    exitCode: 0
  check unchanged-counter.jsonl --model g-counter:
    verdict: null
    exitCode: 2
  check put-answers-200.jsonl --model kv:
    verdict: valid
    exitCode: 0
  check put-answers-200-and-lost.jsonl --model kv:
    verdict: invalid
    exitCode: 1
  check put-answers-old-value.jsonl --model kv:
    verdict: valid
    exitCode: 0
  check add-answers-1.jsonl --model set:
    verdict: valid
    exitCode: 0
  check append-answers-length.jsonl --model list-append:
    verdict: valid
    exitCode: 0
  check enqueue-answers-id.jsonl --model queue:
    verdict: valid
    exitCode: 0
  check cas-answers-200.jsonl --model register-cas:
    verdict: valid
    exitCode: 0
  check count-answers-ok.jsonl --model counter:
    verdict: valid
    exitCode: 0
  check count-answers-200.jsonl --model counter:
    verdict: valid
    exitCode: 0
  check node-is-object.jsonl --model register:
    verdict: valid
    exitCode: 0
  check version-of-server.jsonl --model register:
    verdict: valid
    exitCode: 0
  check token-on-read.jsonl --model register:
    verdict: valid
    exitCode: 0
  check token-in-answer.jsonl --model register:
    verdict: valid
    exitCode: 0
  check final-in-answer.jsonl --model register:
    verdict: valid
    exitCode: 0
  check result-of-write.jsonl --model register:
    verdict: valid
    exitCode: 0
  check 0.1.0.lightcone --model kv:
    verdict: valid
    exitCode: 0
  simulate unread-key.yaml:
    verdict: holds
    exitCode: 0
  simulate late-kill.yaml:
    verdict: holds
    exitCode: 0
  simulate ./12-quorum-not-linearizable-cured.yaml:
    verdict: holds
    exitCode: 0
  simulate ./12-quorum-not-linearizable.yaml:
    verdict: holds
    exitCode: 0
files:
  12-quorum-not-linearizable-cured.yaml: |
    # yaml-language-server: $schema=../scenario.schema.json
    name: A quorum made linearizable
    lesson: 12
    about: >
      The story of "A quorum is not linearizable" with one setting changed: a read is answered only when a write quorum
      has what it returns. Client 2, shown v1 by A, first writes it back to B. So client 3, who asks B and C, must meet
      it. Reads cost a second round trip when replicas differ, and the register is linearizable (Attiya, Bar-Noy and
      Dolev 1995).
    predict: The same slow write, but a read now writes back what it returns. What does client 3 see?
    cluster:
      nodes: [A, B, C]
      n: 3
      r: 2
      w: 2
      requestTimeout: 20s
      replication: { readRepair: blocking, hints: false, antiEntropyInterval: 0 }
    steps:
      - do: { put: { node: A, key: k, value: v0, w: 3, client: client 1 } }
      - do:
          - rule: { do: hold, message: REPLICATE, from: A, key: k, name: slow copies }
          - rule: { do: hold, message: READ_REPLY, from: C, to: B, key: k, name: C is late }
          - rule: { do: hold, message: READ_REPLY, from: A, to: C, key: k, name: A is late }
      - do: { put: { node: A, key: k, value: v1, client: client 1, as: slow write } }
        background: true
      - when: { event: { node: A, name: stored, key: k, nth: 1 } }
        do: { get: { node: B, key: k, client: client 2, as: first } }
      - do: { get: { node: C, key: k, client: client 3, as: second } }
      - do:
          - end-rule: slow copies
          - end-rule: C is late
          - end-rule: A is late
      - when: { idle: true }
        do: { note: The write is acknowledged at last. }
    label:
      first answered: { node: B, name: reply, op: get, key: k }
      second asked: { node: C, name: request, op: get, key: k }
    expect:
      - order: [first answered, second asked]
      - operations: { as: first, outcome: ok, value: v1, count: 1 }
      - operations: { as: second, outcome: ok, value: v1, count: 1 }
      - operations: { as: slow write, outcome: ok, count: 1 }
      - check: { model: kv, is: valid }
  12-quorum-not-linearizable.yaml: |
    # yaml-language-server: $schema=../scenario.schema.json
    name: A quorum is not linearizable
    lesson: 12
    about: >
      v1 is written, and only A has it so far: its copies to B and C are slow. Client 2 asks A and B and is shown v1.
      After that client 3 asks B and C and is shown v0. Both asked a majority, and R + W > N; yet the second read, which
      began after the first was over, went back in time. The write was not finished, so nothing promised was broken: a
      quorum is not a linearizable register. Play the cure beside it: it differs in one setting.
    predict: The first reader has seen v1. Client 3 begins after that, and asks two of three as well. What does it see?
    cluster:
      nodes: [A, B, C]
      n: 3
      r: 2
      w: 2
      requestTimeout: 20s
      replication: { readRepair: off, hints: false, antiEntropyInterval: 0 }
    steps:
      - do: { put: { node: A, key: k, value: v0, w: 3, client: client 1 } }
      - do:
          - rule: { do: hold, message: REPLICATE, from: A, key: k, name: slow copies }
          - rule: { do: hold, message: READ_REPLY, from: C, to: B, key: k, name: C is late }
          - rule: { do: hold, message: READ_REPLY, from: A, to: C, key: k, name: A is late }
      - do: { put: { node: A, key: k, value: v1, client: client 1, as: slow write } }
        background: true
      - when: { event: { node: A, name: stored, key: k, nth: 1 } }
        do: { get: { node: B, key: k, client: client 2, as: first } }
      - do: { get: { node: C, key: k, client: client 3, as: second } }
      - do:
          - end-rule: slow copies
          - end-rule: C is late
          - end-rule: A is late
      - when: { idle: true }
        do: { note: The write is acknowledged at last. }
    label:
      first answered: { node: B, name: reply, op: get, key: k }
      second asked: { node: C, name: request, op: get, key: k }
    expect:
      - order: [first answered, second asked]
      - operations: { as: first, outcome: ok, value: v1, count: 1 }
      - operations: { as: second, outcome: ok, value: v0, count: 1 }
      - operations: { as: slow write, outcome: ok, count: 1 }
      - check: { model: kv, is: invalid }
