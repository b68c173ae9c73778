# yaml-language-server: $schema=../scenario.schema.json
name: Blind writes
lesson: 8
summary: Two clients write through one server, and neither has read.
setting: >
  Each version of a key has a version vector with one counter per server, and replaces versions with a lower vector.
  Here A is the only server.
predict: Ann writes, and then Bob. Neither has read the key. What is left?
choices: [Both values as siblings, Only Ann's value, Only Bob's value]
right: Only Bob's value
answer: Bob's bread replaces Ann's milk, although Bob has never seen the milk.
about: >
  The server's counter grows with each write. So every vector is above the one before, and each write replaces the
  last, as if its client had read it. A dotted version vector keeps two things apart: the dot of the write itself, and
  the context that its client had read. Then blind writes are concurrent, and all are kept.
cluster:
  nodes: [A]
  n: 1
  r: 1
  w: 1
  replication:
    conflicts: { cart: server-vectors }
steps:
  - do: { put: { node: A, key: cart, value: milk, context: blind, client: Ann } }
    caption: Ann writes milk. The version gets the counter of A.
    look: [milk]
  - do: { put: { node: A, key: cart, value: bread, context: blind, client: Bob } }
    caption: Bob writes bread, and has not read. The counter of A is higher by now.
    look: [bread]
  - do: { get: { node: A, key: cart, client: reader, as: read } }
    caption: A read returns only bread.
    look: [read]
label:
  milk: { name: stored, key: cart }
  bread: { name: stored, key: cart, nth: 2 }
  read: { name: reply, op: get, key: cart }
expect:
  - order: [milk, bread, read]
  - operations: { f: put, outcome: ok, count: 2 }
  - operations: { as: read, values: [bread], count: 1 }
  - lost-writes: { key: cart, count: 1 }
picture:
  diagram:
    versions: true
    say:
      milk: Ann writes milk
      bread: Bob writes bread
proof:
  asked: [read]
  look: [milk, bread, read]
  picture:
    diagram:
      say:
        bread: { text: Bob writes bread, note: higher version vector }
        read: { note: milk is lost unread, tone: bad }
why:
  - caption: The counter says in which order the writes reached A. It cannot say what Bob had read.
    look: [milk, bread]
changes:
  - instead: "One counter for each server: the higher version replaces the lower"
    what: "Dotted version vectors: a write replaces only what its client had read"
    set: { cluster.replication.conflicts: null }
    answer: Now each version says what its client had read. Bob had read nothing, so both stay.
    before:
      look: [read]
      picture: { diagram: { say: { read: { tone: bad } } } }
    proof:
      look: [read]
      picture:
        diagram:
          say:
            milk: { text: Ann writes milk, note: has read nothing }
            bread: { text: Bob writes bread, note: has read nothing }
            read: { tone: good }
    expect:
      - operations: { as: read, values: [milk, bread], count: 1 }
      - lost-writes: { key: cart, count: 0 }
