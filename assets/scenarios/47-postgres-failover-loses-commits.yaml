# yaml-language-server: $schema=../scenario.schema.json
name: A failover of PostgreSQL
lesson: 47
summary: The primary of PostgreSQL is cut off, and its standby is promoted.
setting: >
  The primary A streams its log to the standby B, with the default settings. A client commits x. Then A is cut off,
  and commits y. An operator promotes B, which commits z.
predict: All three commits are acknowledged. Which rows does B have after the network heals?
choices: ["x, y and z", Only x and z, Only x and y]
right: Only x and z
answer: B has only x and z. A acknowledged y before it reached B, and B was promoted without y.
about: >
  By default, PostgreSQL acknowledges a commit as soon as the primary has stored it, and sends its log to the standby
  afterwards. A standby that is promoted keeps what it has received, and begins a history of its own. Commits that had
  not reached it are lost.
cluster:
  kind: postgres
  nodes: [A, B]
  settings: { commit: asynchronous }
steps:
  - do: { call: { node: A, client: at A, request: { kind: add, value: x }, as: before } }
    caption: A client commits x at A, which sends its log to B.
    look: [add x]
  - when: { event: { node: A, type: receive, name: STATUS } }
    do: { isolate: A }
    caption: The network cuts A off.
  - do: { call: { node: A, client: at A, request: { kind: add, value: y }, as: cut off } }
    caption: A client commits y. A acknowledges the commit, although its log cannot reach B.
    look: [added y]
  - do: { call: { node: B, client: at B, request: { kind: promote } } }
  - when: { role: { is: primary, count: 2 } }
    do: { call: { node: B, client: at B, request: { kind: add, value: z }, as: during } }
    caption: An operator promotes B, and a client commits z there.
    look: [promoted, added z]
  - do: { heal: cuts }
  - do: { call: { node: B, client: at B, request: { kind: read }, as: after } }
    caption: The network heals, and the log with y arrives. Then a client reads at B, and gets x and z.
    look: [answered]
    until: answered
    picture: { diagram: { say: { answered: "read: {value}" } } }
label:
  add x: { node: A, name: request, detail: { value: x } }
  copy of x: { node: A, type: send, name: WAL, after: add x }
  the cut: { action: isolate }
  add y: { node: A, name: request, detail: { value: y } }
  copy of y: { node: A, type: send, name: WAL, after: add y }
  added y: { node: A, name: reply, after: add y }
  promoted: { node: B, name: role, detail: { role: primary } }
  arrival of y: { node: B, type: receive, name: WAL, after: promoted }
  add z: { node: B, name: request, detail: { value: z } }
  added z: { node: B, name: reply, after: add z }
  asked: { name: request, op: get }
  answered: { name: reply, op: get }
expect:
  - event: { node: B, name: role, detail: { role: primary } }
  - operations: { as: before, outcome: ok, count: 1 }
  - operations: { as: during, outcome: ok, count: 1 }
  - operations: { as: cut off, outcome: ok, count: 1 }
  - operations: { as: after, outcome: ok, count: 1 }
  - check: { model: set-full, is: invalid }
  - order: [added y, asked, answered]
picture:
  diagram:
    only: [add x, added y, promoted, added z, answered]
    say:
      add x: commit x
      copy of x: { text: x, on: message }
      the cut: A is cut off
      copy of y: { text: y is held up, on: message }
      added y: { text: "commit y: acknowledged", note: before B has it, tone: good }
      promoted: promoted without y
      added z: commit z
      answered: { text: "read: {value}", note: y is lost, tone: bad }
proof:
  look: [added y, answered]
  until: answered
  picture: &late
    diagram:
      say:
        arrival of y: ignores y
why:
  - caption: By default, a commit is acknowledged when the primary has stored it. Nobody waits for the standby.
    look: [added y]
    picture: *late
  - caption: A promoted standby has stopped following its primary. So B ignores y when it arrives.
    look: [promoted, arrival of y]
    picture: *late
changes:
  - instead: "Asynchronous standby: A acknowledges at once"
    what: "Synchronous standby: A waits until B has the commit"
    set: { cluster.settings.commit: synchronous }
    answer: A never acknowledges y, so no acknowledged commit is lost.
    before:
      look: [added y, answered]
      picture:
        diagram:
          from: add y
          say:
            copy of y: &y { text: y, on: message }
            added y: { text: "commit y: acknowledged", tone: good }
            answered: { text: "read: {value} (y is lost)", tone: bad }
    proof:
      look: [added y, answered]
      until: answered
      picture:
        diagram:
          from: add y
          say:
            copy of y: *y
            added y: { text: "commit y: not acknowledged", note: A waits for B }
            answered: { text: "read: {value}", note: y was never promised, tone: good }
    expect:
      - event: { node: B, name: role, detail: { role: primary } }
      - operations: { as: before, outcome: ok, count: 1 }
      - operations: { as: during, outcome: ok, count: 1 }
      - operations: { as: cut off, outcome: unknown, count: 1 }
      - operations: { as: after, outcome: ok, count: 1 }
      - check: { model: set-full, is: valid }
      - order: [added y, asked, answered]
