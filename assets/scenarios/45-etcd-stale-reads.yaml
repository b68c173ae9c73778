# yaml-language-server: $schema=../scenario.schema.json
name: Serializable reads in etcd
lesson: 45
summary: A client reads from an etcd node that is cut off.
setting: >
  A leads three etcd nodes, and clients ask for serializable reads. A client writes “old” at A. Then A is cut off,
  and a client writes “new” at B.
predict: Both writes are acknowledged. Then a client reads at A. What does it get?
choices: [The old value, The new value, No response]
right: The old value
answer: A returns the old value, because a serializable read asks no other node.
about: >
  A serializable read of etcd is served from the node's local state, and asks no other node. So a node that is cut off
  keeps returning an old value after the majority has acknowledged a new one. etcd documents this. Its default reads are
  linearizable. Either of B and C can win the election. If C wins, the scenario asks it to transfer the leadership to B.
  Only the election of B is drawn, and the changing roles of C are not.
cluster:
  kind: etcd
  nodes: [A, B, C]
  settings: { reads: serializable }
steps:
  - do: { call: { node: A, client: at A, request: { kind: lead } } }
    repeat: { times: 10, every: 250ms, until: ok }
  - do: { put: { node: A, client: at A, key: k, value: old, as: before } }
    repeat: { times: 10, every: 250ms, until: ok }
    caption: A client writes “old” at the leader A, which replicates it to B and C.
    look: [wrote old]
  - do: { isolate: A }
    caption: The network cuts A off.
    until: the cut
  - when: { role: { is: leader, node: [B, C], count: 1 } }
    within: 30s
    do: { call: { node: B, client: at B, request: { kind: lead } } }
    repeat: { times: 10, every: 250ms, until: ok }
    caption: B and C hear nothing from A, so they elect a new leader. In the end, C votes for B.
    look: [elected]
  - do: { put: { node: B, client: at B, key: k, value: new, as: during } }
    repeat: { times: 10, every: 250ms, until: ok }
    caption: A client writes “new” at B. When C has stored it too, the write is acknowledged.
    look: [wrote new]
  - do: { get: { node: A, client: at A, key: k, as: cut off } }
    caption: Then a client reads at A, and gets “old”.
    look: [answered]
    until: answered
    picture: { diagram: { say: { answered: "read: “{value}”" } } }
  - do: { heal: cuts }
  - when: { role: { is: follower, node: A } }
    within: 30s
    do: { get: { node: A, client: at A, key: k, as: after } }
    repeat: { times: 10, every: 250ms, until: ok }
label:
  write old: { node: A, name: request, detail: { f: put } }
  wrote old: { node: A, name: reply, op: put, detail: { ok: true }, after: write old }
  old to B: { node: A, type: send, name: MSG_APP, peer: B, after: write old }
  old to C: { node: A, type: send, name: MSG_APP, peer: C, after: write old }
  old confirmed: { node: A, type: receive, name: MSG_APP_RESP, after: write old }
  the cut: { action: isolate }
  candidacy: { node: B, type: send, name: MSG_VOTE, peer: C, after: the cut }
  vote: { node: C, type: send, name: MSG_VOTE_RESP, peer: B, after: candidacy }
  elected: { node: B, name: role, detail: { role: leader }, after: the cut }
  write new: { node: B, name: request, detail: { f: put } }
  copy: { node: B, type: send, name: MSG_APP, peer: C, after: write new }
  copied: { node: C, type: receive, name: MSG_APP, peer: B, after: copy }
  confirmation: { node: C, type: send, name: MSG_APP_RESP, peer: B, after: copied }
  wrote new: { node: B, name: reply, op: put, detail: { ok: true }, after: write new }
  asked: { node: A, name: request, op: get }
  answered: { node: A, name: reply, op: get }
expect:
  - operations: { as: before, outcome: ok, count: 1 }
  - operations: { as: during, outcome: ok, count: 1 }
  - operations: { as: cut off, value: old, count: 1 }
  - check: { model: register, is: invalid }
  - order: [wrote new, asked, answered]
picture:
  diagram:
    # The roles during the election differ from run to run.
    hide: [{ node: C, name: role }, { node: B, name: role, detail: { role: no leader } }]
    only: [wrote old, elected, copy, wrote new, answered]
    say:
      wrote old: write “old”
      the cut: A is cut off
      old to B: &unnamed { text: "", on: message }
      old to C: *unnamed
      old confirmed: *unnamed
      candidacy: *unnamed
      vote: { text: vote, on: message }
      copy: { text: new, on: message }
      confirmation: *unnamed
      wrote new: { text: "“new”: ok", note: on 2 of 3, tone: good }
      answered: { text: "read: “{value}”, stale", note: from local state, tone: bad }
proof:
  look: [wrote new, answered]
  until: answered
why:
  - caption: Nothing tells A that B was elected, or that the key has changed.
    look: [elected]
  - caption: Writes are safe, because each needs a majority. But a serializable read needs only one node.
    look: [copy, wrote new]
changes:
  - instead: "Serializable read: one node responds"
    what: "Linearizable read: a majority must confirm, and A reaches none"
    set: { cluster.settings.reads: linearizable }
    answer: With the default reads, the read times out rather than return an old value.
    before:
      look: [answered]
      picture:
        diagram:
          from: elected
          say:
            wrote new: &acknowledged "write “new”: ok"
            answered: { text: "read: “{value}”, stale", tone: bad }
    label:
      stepped down: { node: A, name: role, detail: { role: no leader }, after: elected }
    proof:
      look: [answered]
      until: answered
      picture:
        diagram:
          from: elected
          say:
            wrote new: *acknowledged
            stepped down: steps down
            answered: { text: the read times out, tone: good }
    expect:
      - operations: { as: before, outcome: ok, count: 1 }
      - operations: { as: during, outcome: ok, count: 1 }
      - operations: { as: cut off, outcome: ok, count: 0 }
      - operations: { as: after, value: new, count: 1 }
      - check: { model: register, is: valid }
      - order: [wrote new, asked, answered]
