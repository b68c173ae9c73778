# yaml-language-server: $schema=../scenario.schema.json
name: A failover of Redis with Sentinel
lesson: 46
summary: The master of Redis is cut off, together with one of its clients.
setting: >
  A is the master, and B and C are its replicas. A sentinel runs beside each. A client adds x to a set. Then A is cut
  off, and one client adds y at B. Another client adds z at A.
predict: Both y and z are acknowledged. What is in the set after the network heals?
choices: ["x, y and z", Only x and y, Only x and z]
right: Only x and y
answer: The acknowledged z is lost. No replica got z, and A must take the data of the new master B.
about: >
  A Redis master acknowledges a write before any replica has it. When the master is cut off, the sentinels on the other
  side promote a replica, and nothing tells the old master. So there are two masters, and both take writes. After the
  heal, the old master becomes a replica and throws its data away.
cluster:
  kind: redis-sentinel
  nodes: [A, B, C]
  settings: { wait: 0, successor: next }
steps:
  - do: { call: { node: A, client: at A, request: { kind: add, value: x }, as: before } }
    caption: A client adds x at the master A, which sends it to its replicas.
    look: [add x]
  - when: { event: { type: receive, name: SADD, nth: 2 } }
    do: { isolate: A }
    caption: The network cuts A off.
    until: the cut
  # The sentinels of B and C have agreed on B, and C follows it.
  - when: { event: { name: log, detail: { note: +switch-master }, nth: 2 } }
    within: 40s
    do: { call: { node: B, client: at B, request: { kind: add, value: y }, as: during } }
    repeat: { times: 10, every: 250ms, until: ok }
    caption: The sentinels of B and C declare A dead. They are 2 of 3, a majority, and promote B.
    look: [vote, promoted]
    until: promoted
    slides:
      - caption: A client adds y at the new master B.
        look: [added y]
  - when: { role: { is: master, count: 2 } }
    do: { call: { node: A, client: at A, request: { kind: add, value: z }, as: cut off } }
    caption: Nothing has told A of the new master. A client adds z at A, which acknowledges it.
    look: [added z]
    until: added z
  - do: { heal: cuts }
  - when: { role: { is: replica, node: A } }
    within: 40s
    do: { call: { node: A, client: at A, request: { kind: read }, as: after } }
    repeat: { times: 10, every: 250ms, until: ok }
    caption: The network heals. A sentinel makes A a replica, and B sends A its data.
    look: [demoted, resync]
    until: asked
    slides:
      - caption: The client at A reads the set. Its request now goes to the master B.
        look: [answered]
        until: answered
        picture: { diagram: { say: { answered: { text: "read: {value}", note: "served by {servedBy}" } } } }
label:
  add x: { node: A, name: request, detail: { value: x } }
  copy to B: { node: A, type: send, name: SADD, peer: B }
  copy to C: { node: A, type: send, name: SADD, peer: C }
  the cut: { action: isolate }
  # The sentinel of B or of C asks the other for its vote, whichever is first to see that both miss A.
  missed: { name: log, detail: { note: +odown } }
  candidacy: { type: receive, name: SENTINEL, after: missed }
  vote: { type: send, name: REPLY, after: candidacy }
  promoted: { node: B, name: role, detail: { role: master } }
  add y: { node: B, name: request, detail: { value: y } }
  added y: { node: B, name: reply, detail: { ok: true }, after: add y }
  add z: { node: A, name: request, detail: { value: z } }
  added z: { node: A, name: reply, after: add z }
  demoted: { node: A, name: role, detail: { role: replica } }
  resync: { node: B, type: send, name: FULLRESYNC, peer: A }
  asked: { name: request, op: get }
  answered: { name: reply, op: get, detail: { ok: true } }
expect:
  - event: { node: B, name: role, detail: { role: master } }
  - operations: { as: before, outcome: ok, count: 1 }
  - operations: { as: during, outcome: ok, count: 1 }
  - operations: { as: cut off, outcome: ok, count: 1 }
  - operations: { as: after, outcome: ok, count: 1 }
  - check: { model: set-full, is: invalid }
  - order: [added z, asked, answered]
picture:
  diagram:
    only: [add x, promoted, added y, added z, answered]
    # The orders of the sentinels. One that goes to the server beside its sentinel is not recorded.
    also: [{ name: SLAVEOF, type: send, peer: A }, { name: SLAVEOF, type: send, peer: B }]
    say:
      add x: add x
      copy to B: &unnamed { text: "", on: message }
      copy to C: *unnamed
      the cut: A is cut off
      candidacy: *unnamed
      vote: { text: vote, on: message }
      promoted: promoted by 2 of 3
      added y: add y
      added z: { text: "add z: ok", note: no replica has z, tone: good }
      resync: { text: B's data, on: message }
      answered: { text: "read: {value}", note: z is lost, tone: bad }
proof:
  look: [added z, answered]
  until: answered
why:
  - caption: A master acknowledges a write without waiting for a replica. So A acknowledges z although it is alone.
    look: [added z]
  - caption: A new replica replaces its data with that of its master. Nothing merges the data of two masters.
    look: [resync]
    picture: { diagram: { say: { added z: add z } } }
changes:
  - instead: "Without WAIT: the master acknowledges at once"
    what: "With WAIT 1: a replica must confirm the write"
    set: { cluster.settings.wait: 1 }
    answer: z is still gone, but WAIT has told its client that no replica confirmed it.
    before:
      look: [added z, answered]
      picture:
        diagram:
          from: promoted
          say:
            promoted: promoted
            added z: { text: "add z: ok", tone: good }
            answered: { text: "read: {value}", tone: bad }
    proof:
      look: [added z, answered]
      until: answered
      picture:
        diagram:
          from: promoted
          say:
            promoted: promoted
            added z: "add z: not confirmed"
            answered: { text: "read: {value}", tone: good }
    expect:
      - event: { node: B, name: role, detail: { role: master } }
      - operations: { as: before, outcome: ok, count: 1 }
      - operations: { as: during, outcome: ok, count: 1 }
      - operations: { as: cut off, outcome: unknown, count: 1 }
      - operations: { as: after, outcome: ok, count: 1 }
      - check: { model: set-full, is: valid }
      - order: [added z, asked, answered]
