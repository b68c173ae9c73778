# yaml-language-server: $schema=../scenario.schema.json
name: Reading from a leader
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
