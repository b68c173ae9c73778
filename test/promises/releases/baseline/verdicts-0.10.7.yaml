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
    verdict: valid
    exitCode: 0
  check one-acquire.jsonl --model mutex:
    verdict: valid
    exitCode: 0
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
    verdict: valid
    exitCode: 0
  check empty-set.jsonl --model set-full:
    verdict: valid
    exitCode: 0
  check unchanged-counter.jsonl --model g-counter:
    verdict: valid
    exitCode: 0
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
    verdict: invalid
    exitCode: 1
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
  check manual-2.jsonl --model register-cas:
    verdict: valid
    exitCode: 0
  check manual-3.edn --model counter:
    verdict: valid
    exitCode: 0
  check manual-4.edn --model register --initial 0:
    verdict: valid
    exitCode: 0
  check manual-5.jsonl --model register --order time:
    verdict: valid
    exitCode: 0
  check manual-6.jsonl --model register:
    verdict: valid
    exitCode: 0
  check manual-7.jsonl --model lin-kv:
    verdict: invalid
    exitCode: 1
  check manual-8.jsonl --model counter:
    verdict: invalid
    exitCode: 1
  check manual-9.edn --model kafka:
    verdict: invalid
    exitCode: 1
  check manual-10.edn --model broadcast:
    verdict: invalid
    exitCode: 1
  check manual-11.edn --model txn-list-append --consistency-models snapshot-isolation:
    verdict: valid
    exitCode: 0
  simulate ./12-quorum-not-linearizable-cured.yaml:
    verdict: holds
    exitCode: 0
  simulate ./27-stale-leader.yaml:
    verdict: holds
    exitCode: 0
  simulate ./12-quorum-not-linearizable.yaml:
    verdict: holds
    exitCode: 0
files:
  manual-1.jsonl: |
    {"process":0,"type":"invoke","f":"write","value":1}
    {"process":0,"type":"ok","f":"write","value":1}
    {"process":"ann","type":"invoke","f":"read"}
    {"process":"ann","type":"ok","f":"read","value":1}
  manual-2.jsonl: |
    {"process":0,"type":"invoke","f":"write","value":1}
    {"process":0,"type":"ok","f":"write","value":1}
    {"process":0,"type":"invoke","f":"cas","value":[2,3]}
    {"process":0,"type":"ok","f":"cas","value":false}
    {"process":0,"type":"invoke","f":"cas","value":[1,3]}
    {"process":0,"type":"ok","f":"cas","value":true}
    {"process":0,"type":"invoke","f":"read"}
    {"process":0,"type":"ok","f":"read","value":3}
  manual-3.edn: |
    {:process 0, :type :invoke, :f :add, :value 0.1M}
    {:process 0, :type :ok, :f :add, :value 0.1M}
    {:process 0, :type :invoke, :f :add, :value 0.2M}
    {:process 0, :type :ok, :f :add, :value 0.2M}
    {:process :bob, :type :invoke, :f :read, :value nil}
    {:process :bob, :type :ok, :f :read, :value 0.3M}
  manual-4.edn: |
    {:process 0, :type :invoke, :f :read, :value nil}
    {:process 0, :type :ok, :f :read, :value 0}
  manual-5.jsonl: |
    {"process":"east","type":"invoke","f":"write","value":1,"time":100}
    {"process":"east","type":"ok","f":"write","value":1,"time":200}
    {"process":"west","type":"invoke","f":"read","time":150}
    {"process":"west","type":"ok","f":"read","value":1,"time":250}
  manual-6.jsonl: |
    {"process":0,"type":"invoke","f":"write","value":["x",1]}
    {"process":0,"type":"ok","f":"write","value":["x",1]}
    {"process":0,"type":"invoke","f":"read","value":["x",null]}
    {"process":0,"type":"ok","f":"read","value":["x",1]}
  manual-7.jsonl: |
    {"process":0,"type":"invoke","f":"write","key":"x","value":1}
    {"process":0,"type":"ok","f":"write","key":"x"}
    {"process":1,"type":"invoke","f":"read","key":"x"}
    {"process":1,"type":"fail","f":"read","key":"x","error":20}
  manual-8.jsonl: |
    {"process":0,"type":"invoke","f":"inc"}
    {"process":0,"type":"ok","f":"inc","value":1}
    {"process":1,"type":"invoke","f":"inc"}
    {"process":1,"type":"ok","f":"inc","value":1}
  manual-9.edn: |
    {:process 0, :type :invoke, :f :send, :value [[:send "9" 41]]}
    {:process 0, :type :ok, :f :send, :value [[:send "9" [0 41]]]}
    {:process 1, :type :invoke, :f :assign, :value ["9"], :seek-to-beginning? true}
    {:process 1, :type :ok, :f :assign, :value ["9"]}
    {:process 1, :type :invoke, :f :poll, :value [[:poll]]}
    {:process 1, :type :ok, :f :poll, :value [[:poll {"9" []}]]}
  manual-10.edn: |
    {:process 0, :type :invoke, :f :broadcast, :value 17}
    {:process 0, :type :ok, :f :broadcast, :value 17}
    {:process 1, :type :invoke, :f :read, :value nil, :final? true}
    {:process 1, :type :ok, :f :read, :value []}
    {:process 0, :type :invoke, :f :read, :value nil, :final? true}
    {:process 0, :type :ok, :f :read, :value [17]}
  manual-11.edn: |
    {:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:append :y 1]]}
    {:process 1, :type :invoke, :f :txn, :value [[:r :y nil] [:append :x 2]]}
    {:process 0, :type :ok, :f :txn, :value [[:r :x []] [:append :y 1]]}
    {:process 1, :type :ok, :f :txn, :value [[:r :y []] [:append :x 2]]}
    {:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:r :y nil]]}
    {:process 0, :type :ok, :f :txn, :value [[:r :x [2]] [:r :y [1]]]}
  12-quorum-not-linearizable-cured.yaml: |
    # yaml-language-server: $schema=../scenario.schema.json
    name: Quorum reads that write back
    aliases: [A quorum made linearizable]
    lesson: 12
    setting: >
      The same slow write and the same two readers. One setting differs: a read returns a value only when two replicas have
      it.
    predict: >
      Client 2 is shown v1 again. What is client 3 shown this time?
    answer: >
      v1, because the first read wrote v1 back before it returned.
    about: >
      The story of "Are quorum reads linearizable?" with one setting changed: a read returns a value only when a write
      quorum has it. B learns v1 from A, and stores it before it responds to client 2. So client 3, who hears from B and C,
      must see v1. Reads cost a second round trip when replicas differ, and the register is linearizable (Attiya, Bar-Noy
      and Dolev 1995).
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
  27-stale-leader.yaml: |
    # yaml-language-server: $schema=../scenario.schema.json
    name: Reading from a leader
    aliases: [A stale leader reads]
    lesson: 27
    summary: A leader is cut off, and a client asks it for a value.
    setting: >
      A leads three nodes. Writes go through Raft, but a read is served from the node's local state. A is cut off, and a
      client changes a password at B.
    predict: The change is acknowledged. Then another client asks A. What does it get?
    choices: [The new password, The old password, An error]
    right: The old password
    answer: A returns the old password, because it reads its local state, which the change has not reached.
    about: >
      Nothing tells a leader that it was replaced. For a while there are two leaders, in different terms. That is harmless
      for writes, because A cannot commit without a majority. But a read that asks nobody is not protected, and the history
      is not linearizable. Check-quorum is off here, so A never steps down. With it, the time for such a read would be
      shorter, but it would not be zero. The cure is the read index (Ongaro 2014, §6.4): a majority must acknowledge a
      heartbeat that left after the read arrived. (Pre-vote is off here.)
    cluster:
      nodes: [A, B, C]
      requestTimeout: 2s
      replication:
        consistency: strong
        antiEntropyInterval: 0
        raft: { reads: local, checkQuorum: false, preVote: false }
    steps:
      - do: { transfer: { to: A } }
        show: raft
      - do: { put: { node: A, key: password, value: old } }
      - after: 200ms
        do: { isolate: A }
        caption: The network cuts the leader A off.
      - do: { campaign: { node: B } }
        caption: B and C hear nothing from A, and elect B.
        look: [elected]
      - when: { leader: B }
        do: { put: { node: B, key: password, value: new, as: change } }
        caption: A client changes the password at B. Two of three logs have it, so B says “ok”. C applies it later.
        look: [changed]
      - after: 200ms
        do: { get: { node: A, key: password, as: read } }
        caption: Then another client reads at A, and gets the old password.
        look: [answered]
        until: answered
    label:
      the cut: { action: isolate }
      vote: { node: B, type: receive, name: VOTE_REPLY, peer: C, after: the cut }
      elected: { node: B, name: raft-role, detail: { role: leader }, after: the cut }
      change: { node: B, name: request, op: put }
      copied: { node: C, type: receive, name: APPEND, key: password, peer: B }
      changed: { node: B, name: reply, op: put }
      told: { node: C, type: receive, name: HEARTBEAT, peer: B, after: changed }
      asked: { node: A, name: request, op: get }
      answered: { node: A, name: reply, op: get }
    expect:
      - operations: { as: change, outcome: ok, count: 1 }
      - operations: { as: read, value: old, count: 1 }
      - check: { model: kv, is: invalid }
      - order: [changed, asked, answered]
    picture:
      diagram:
        hide: [{ name: VOTE }, { name: raft-role, detail: { role: candidate } }]
        only: [vote, elected, change, copied, changed, asked, answered]
        say: { told: { text: committed, on: message } }
    proof:
      asked: [changed, answered]
      look: [answered]
      until: answered
      picture:
        diagram:
          say:
            answered: { note: A asks nobody, tone: bad }
    why:
      - caption: Nothing tells A about term 2. For a while there are two leaders, in different terms.
        look: [elected]
      - caption: That is safe for writes, which need a majority. But this read asks nobody.
        look: [changed, answered]
        picture: { diagram: { say: { answered: { tone: bad } } } }
    changes:
      - instead: A read asks nobody
        what: A majority must confirm the leader first
        set: { cluster.replication.raft.reads: index }
        answer: A gets no confirmation. Its client gets an error, and not an old value.
        before:
          look: [answered]
          picture: { diagram: { say: { told: { text: "", on: message }, answered: { tone: bad } } } }
        label:
          heartbeat: { node: A, type: send, name: HEARTBEAT, peer: B, detail: { purpose: read } }
        proof:
          look: [answered]
          picture:
            {
              diagram:
                {
                  say:
                    {
                      told: { text: "", on: message },
                      heartbeat: { text: "", on: message },
                      answered: { tone: good },
                    },
                },
            }
        expect:
          - operations: { as: change, outcome: ok, count: 1 }
          - operations: { as: read, error: quorum_not_met, count: 1 }
          - order: [changed, asked, answered]
  12-quorum-not-linearizable.yaml: |
    # yaml-language-server: $schema=../scenario.schema.json
    name: Are quorum reads linearizable?
    aliases: [A quorum is not linearizable]
    lesson: 12
    summary: Two readers ask a majority, one after the other.
    setting: >
      Three replicas hold v0. A write needs two of them. A read takes the first two responses (the third is not drawn),
      and stores nothing. Client 1 writes v1 at A, but its messages to B and C are slow.
    predict: Client 2 reads v1. After that, client 3 reads. What can it get?
    choices: [Only v1, v0 or v1, It waits for the write]
    right: v0 or v1
    answer: Client 3 reads the old value, after client 2 has read the new one.
    about: >
      v1 is written, and only A has it so far: its messages to B and C are slow. Client 2 asks A and B and is shown v1.
      After that client 3 asks B and C and is shown v0. Both asked a majority, and R + W > N; yet the second read, which
      began after the first was over, went back in time. The write was not finished, so nothing promised was broken: a
      quorum is not a linearizable register.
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
        caption: Client 1 writes v1. Only A has it so far.
        look: [write]
      - when: { event: { node: A, name: stored, key: k, nth: 1 } }
        after: 1600ms
        do: { get: { node: B, key: k, client: client 2, as: first } }
        caption: Client 2 reads at B. A and B respond, and the newer value is v1.
        look: [first answered]
      - do: { get: { node: C, key: k, client: client 3, as: second } }
        caption: Then client 3 reads at C. B and C respond.
        look: [second answered]
        until: second answered
      - do:
          - end-rule: slow copies
          - end-rule: C is late
          - end-rule: A is late
      - when: { idle: true }
        do: { note: The write is acknowledged at last. }
    label:
      write: { node: A, name: request, op: put, key: k, nth: 2 }
      slow copy: { node: A, type: send, name: REPLICATE, peer: B, key: k, nth: 2 }
      first answered: { node: B, name: reply, op: get, key: k }
      second asked: { node: C, name: request, op: get, key: k }
      second answered: { node: C, name: reply, op: get, key: k }
    expect:
      - order: [first answered, second asked]
      - operations: { as: first, outcome: ok, value: v1, count: 1 }
      - operations: { as: second, outcome: ok, value: v0, count: 1 }
      - operations: { as: slow write, outcome: ok, count: 1 }
      - check: { model: kv, is: invalid }
    picture:
      diagram:
        clients: true
        hide:
          - { node: B, name: READ, peer: C, type: send }
          - { node: C, name: READ, peer: A, type: send }
          - { node: C, name: READ_REPLY, peer: B, type: send }
          - { node: A, name: READ_REPLY, peer: C, type: send }
        say:
          slow copy: { text: slow write, on: message }
          second answered: { tone: bad }
        next: [first answered, second asked]
    proof:
      look: [first answered, second answered]
      until: second answered
      picture:
        diagram:
          say:
            first answered: { text: "2 of 3: A and B", note: B does not store v1 }
            second answered: { text: "2 of 3: B and C", tone: bad }
    why:
      - caption: Client 3 heard from a majority too. But neither B nor C has stored v1.
        look: [second answered]
      - caption: R + W > N covers only writes that were acknowledged. This write is still in flight.
        look: [write]
    changes:
      - instead: A read only reads
        what: A read writes its value back first
        set: { cluster.replication.readRepair: blocking }
        answer: B stores v1 before it responds. Now a majority has v1, so the second read must see it.
        before:
          look: [second answered]
          picture: { diagram: { clients: false } }
        proof:
          look: [second answered]
          until: second answered
          picture:
            {
              diagram:
                {
                  clients: false,
                  say: { first answered: "stores v1, read: v1", second answered: { tone: good } },
                },
            }
        expect:
          - order: [first answered, second asked]
          - operations: { as: second, outcome: ok, value: v1, count: 1 }
          - check: { model: kv, is: valid }
