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
    verdict: unknown
    exitCode: 2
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
  check manual-1.jsonl --model register:
    verdict: valid
    exitCode: 0
  check manual-2.edn --model counter:
    verdict: valid
    exitCode: 0
  check manual-3.jsonl --model register --order time:
    verdict: valid
    exitCode: 0
  check manual-4.edn --model register --initial 0:
    verdict: valid
    exitCode: 0
  check manual-5.edn --model list-append:
    verdict: invalid
    exitCode: 1
  simulate ./27-stale-leader.yaml:
    verdict: holds
    exitCode: 0
  simulate ./28-vote-not-durable.yaml:
    verdict: holds
    exitCode: 0
  simulate ./12-quorum-not-linearizable-cured.yaml:
    verdict: holds
    exitCode: 0
files:
  manual-1.jsonl: |
    {"process":0,"type":"invoke","f":"write","value":1}
    {"process":0,"type":"ok","f":"write","value":1}
    {"process":"ann","type":"invoke","f":"read"}
    {"process":"ann","type":"ok","f":"read","value":1}
  manual-2.edn: |
    {:process 0, :type :invoke, :f :add, :value 0.1M}
    {:process 0, :type :ok, :f :add, :value 0.1M}
    {:process 0, :type :invoke, :f :add, :value 0.2M}
    {:process 0, :type :ok, :f :add, :value 0.2M}
    {:process :bob, :type :invoke, :f :read, :value nil}
    {:process :bob, :type :ok, :f :read, :value 0.3M}
  manual-3.jsonl: |
    {"process":"east","type":"invoke","f":"write","value":1,"time":100}
    {"process":"east","type":"ok","f":"write","value":1,"time":200}
    {"process":"west","type":"invoke","f":"read","time":150}
    {"process":"west","type":"ok","f":"read","value":1,"time":250}
  manual-4.edn: |
    {:process 0, :type :invoke, :f :read,  :value nil}
    {:process 0, :type :ok,     :f :read,  :value 0}
  manual-5.edn: |
    {:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:append :y 1]]}
    {:process 1, :type :invoke, :f :txn, :value [[:r :y nil] [:append :x 2]]}
    {:process 0, :type :ok, :f :txn, :value [[:r :x []] [:append :y 1]]}
    {:process 1, :type :ok, :f :txn, :value [[:r :y []] [:append :x 2]]}
  27-stale-leader.yaml: |
    # yaml-language-server: $schema=../scenario.schema.json
    name: A stale leader reads
    lesson: 27
    setting: >
      A leads three nodes. Writes go through Raft, but to save time, reads are answered from the node's own copy. A is cut
      off. B and C elect a leader, and a client changes a password there. Then another client asks A.
    predict: >
      A still believes that it leads. Which password does it return?
    answer: >
      The old one, although the change was acknowledged before the read began.
    about: >
      Nothing tells a leader that it was replaced. For a while there are two leaders, in different terms. That is harmless
      for writes, because A cannot commit without a majority. But a read that asks nobody is not protected, and the
      history is not linearizable. Check-quorum is off here, so A never steps down. With it, the time for such a read
      would be shorter, but it would not be zero.
    cluster:
      nodes: [A, B, C]
      requestTimeout: 2s
      replication:
        consistency: strong
        antiEntropyInterval: 0
        raft: { reads: local, checkQuorum: false }
    steps:
      - do: { transfer: { to: A } }
        show: raft
      - do: { put: { node: A, key: password, value: old } }
      - do: { isolate: A }
      - when: { leader: [B, C] }
        do: { put: { node: B, key: password, value: new, as: change } }
      - do: { get: { node: A, key: password, as: read } }
    expect:
      - operations: { as: change, outcome: ok, count: 1 }
      - operations: { as: read, value: old, count: 1 }
      - check: { model: kv, is: invalid }
  28-vote-not-durable.yaml: |
    # yaml-language-server: $schema=../scenario.schema.json
    name: A vote that was not durable
    lesson: 28
    setting: >
      Three nodes do not wait for their disks. Their leader B restarts, so they need a new one, and the link between A and
      C fails. B votes for A, and Ann books a free seat there. Then B loses its power and starts again. C asks for votes
      in the same term.
    predict: >
      Bob asks C for the same seat, but only if it is still free. Does he get it?
    answer: >
      Yes: B votes a second time, the term has two leaders, and the seat is sold twice.
    about: >
      A term has at most one leader, because two majorities share a node, and that node votes once. This proof needs the
      node to remember. B had its vote and Ann's entry only in the cache of the operating system. After the power cut it
      follows every rule, and still elects a second leader. So term, vote and entries must be on the disk before a node
      answers. (Election timers run out only on request here, and pre-vote is off.)
    cluster:
      nodes: [A, B, C]
      requestTimeout: 2s
      storage: { sync: off }
      replication:
        consistency: strong
        antiEntropyInterval: 0
        raft: { electionTimeout: 10m, preVote: false }
    steps:
      - do: { transfer: { to: B } }
        show: raft
      - do: [{ get: { node: A, key: seat } }, { get: { node: C, key: seat } }]
      - do: { restart: B }
      - when: { settled: true }
        do: { partition: { groups: [[A, B], [B, C]], partial: true } }
      - do: { campaign: { node: A } }
      - when: { leader: A }
        do: { put: { node: A, key: seat, value: Ann, if: { value: null }, as: Ann books } }
      - do: [{ disk: { node: B, tear: true } }, { kill: B }, { restart: B }]
      - when: { settled: true }
        do: { campaign: { node: C } }
      - when: { event: { node: C, type: receive, name: VOTE_REPLY, peer: B } }
        do: { put: { node: C, key: seat, value: Bob, if: { value: null }, as: Bob books } }
    expect:
      - operations: { as: Ann books, outcome: ok, count: 1 }
      - operations: { as: Bob books, outcome: ok, count: 1 }
      - raft-invariants: broken
      - check: { model: kv, is: invalid }
  12-quorum-not-linearizable-cured.yaml: |
    # yaml-language-server: $schema=../scenario.schema.json
    name: A quorum made linearizable
    lesson: 12
    setting: >
      The same slow write and the same two readers. One setting differs: a read is answered only when two replicas
      have what it returns.
    predict: >
      Client 2 is shown v1 again. What is client 3 shown this time?
    answer: >
      v1, for the first reader wrote it back before it was answered.
    about: >
      The story of "A quorum is not linearizable" with one setting changed: a read is answered only when a write quorum
      has what it returns. Client 2, shown v1 by A, first writes it back to B. So client 3, who asks B and C, must meet
      it. Reads cost a second round trip when replicas differ, and the register is linearizable (Attiya, Bar-Noy and
      Dolev 1995).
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
