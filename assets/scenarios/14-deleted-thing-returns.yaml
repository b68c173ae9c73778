# yaml-language-server: $schema=../scenario.schema.json
name: A delete without a tombstone
lesson: 14
summary: One replica misses a delete.
setting: >
  Two replicas hold a photo. This store forgets a deleted key at once. A read asks both, and repairs a replica
  that lacks the newest version.
predict: B never hears of the delete. What happens at the next read?
choices: [The photo is back on both, B deletes the photo too, The two keep differing]
right: The photo is back on both
answer: The photo returns, because A has kept no trace of the delete.
about: >
  A knows nothing of the key, and B knows a value. Nobody can tell a value that was deleted from one that has not
  arrived yet. So read repair does what it is for, and gives the value to all. A tombstone is a version that says
  “deleted”. It must be kept until every replica has seen it.
cluster:
  nodes: [A, B]
  n: 2
  r: 2
  w: 1
  replication: { tombstones: false, hints: false, antiEntropyInterval: 0 }
steps:
  - do: { put: { node: A, key: k, value: photo, w: 2, client: writer, as: written } }
  - do:
      - rule: { do: drop, message: REPLICATE, to: B, key: k, name: not to B }
      - delete: { node: A, key: k, client: writer, context: written, as: deleted }
      - end-rule: not to B
    caption: A deletes the photo and forgets the key. The message to B is lost.
    look: [deleted, lost]
  - do: { get: { node: A, key: k, client: reader, as: read } }
    caption: A client reads at A, which asks B. A stores the photo that B sends.
    look: [read]
end: 300ms
label:
  deleted: { node: A, name: reply, op: delete, key: k }
  lost: { node: A, type: lost, name: REPLICATE, peer: B, key: k }
  read: { node: A, name: reply, op: get, key: k }
expect:
  - order: [lost, read]
  - order: [deleted, read]
  - operations: { as: deleted, outcome: ok, count: 1 }
  - operations: { as: read, values: [photo], count: 1 }
  - state: { node: A, key: k, values: [photo] }
  - state: { node: B, key: k, values: [photo] }
picture:
  diagram:
    say:
      deleted: { text: "delete: ok", note: leaves no tombstone }
proof:
  look: [deleted, lost, read]
  picture: { diagram: { say: { read: { text: the photo is back, note: by read repair, tone: bad } } } }
why:
  - caption: To A, a deleted key looks like one that has not arrived yet.
    look: [read]
changes:
  - instead: A delete leaves nothing
    what: A delete leaves a tombstone
    set: { cluster.replication.tombstones: true }
    answer: A tombstone is a version that says “deleted”. It is newer than the photo, so the read repairs B.
    before:
      look: [read]
      picture: { diagram: { say: { deleted: delete, read: { tone: bad } } } }
    label:
      repaired: { node: B, name: stored, key: k, nth: 2 }
    proof:
      look: [repaired]
      picture: { diagram: { say: { deleted: delete } } }
    expect:
      - order: [read, repaired]
      - operations: { as: read, values: [], count: 1 }
      - state: { node: B, key: k, values: [] }
