# yaml-language-server: $schema=../scenario.schema.json
name: Recovery after failures
lesson: 25
summary: A node returns, and the logs have moved on.
setting: >
  Three Raft nodes keep only their last few log entries. A dies, and misses twelve writes. Then B and C lose their
  power. Only A and B start again.
predict: Most of what A missed is in no log any more. What does a client read at A?
choices: [The newest value, The value that A had when it died, An error until C is back]
right: The newest value
answer: The client reads the newest value, because A has caught up, by a snapshot and the entries after it.
about: >
  Nobody has to step in. When the heartbeats stop, an election timer runs out, and B and C elect a leader. The power
  cut loses nothing, because each entry was flushed before it was acknowledged. Afterwards A and B are a majority, and
  only B can win, because its log is newer. B has dropped the entries that A needs, so it sends its whole state as a
  snapshot. A read at A waits until A has applied everything that the leader has committed. A node that
  forwards a write and gets no result sends it again with the same request id, so the write takes effect only once.
cluster:
  nodes: [A, B, C]
  requestTimeout: 5s
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { keptEntries: 4 }
steps:
  - do: { transfer: { to: A } }
    show: raft
  - do: { put: { node: A, key: stock, value: old } }
  - when: { caught-up: true }
    do: { kill: A }
    caption: The leader A dies. B and C elect a new leader, which adds an empty entry at index 4.
    picture: { logs: { votes: true } }
  - when: { leader: [B, C] }
    do: { fill: { node: B, keys: 11, prefix: item- } }
  - do: { put: { node: B, key: stock, value: new } }
    caption: Twelve writes follow, up to index 16. B and C replace their oldest entries with a snapshot.
    look: [written]
    picture: { logs: { say: { written: { tone: good } } } }
  - do:
      - disk: { node: B, tear: true }
      - disk: { node: C, tear: true }
      - kill: B
      - kill: C
    caption: B and C lose their power. No node is running.
  - do: [{ restart: A }, { restart: B }]
    caption: A and B start again, each with what is on its disk.
    until: B is back
    slides:
      - caption: A votes for B.
        look: [vote]
        until: vote
        picture: { logs: { say: { vote: vote } } }
      - caption: B makes a new snapshot of its state, and sends it to A.
        look: [snapshot]
        until: snapshot
        picture: { logs: { say: { snapshot: "everything up to index {index}" } } }
  - when: { leader: true }
    do: { get: { node: A, key: stock, as: read } }
    caption: The newer entries follow. Then a client reads at A.
    look: [read]
    until: read
    picture: { logs: { say: { rest: the newer entries, read: { tone: good } } } }
label:
  written: { node: B, name: reply, key: stock }
  B is back: { node: B, name: raft-log, detail: { reason: start }, after: written }
  vote: { node: B, type: receive, name: VOTE_REPLY, peer: A, detail: { granted: true }, after: written }
  snapshot: { node: A, type: receive, name: SNAPSHOT, peer: B }
  rest: { node: A, type: receive, name: APPEND, peer: B, after: snapshot }
  read: { node: A, name: reply, op: get, key: stock }
expect:
  - operations: { f: put, outcome: ok, count: 13 }
  - order: [snapshot, read]
  - operations: { as: read, value: new, count: 1 }
picture: { logs: { keys: [stock] } }
proof:
  look: [snapshot, read]
  until: read
  picture:
    logs:
      say:
        B is back: { text: its log has dropped, note: most of what A missed }
        snapshot: snapshot
        rest: entries
        read: { tone: good }
why:
  - caption: A and B are a majority. Only B can win, because its log is newer.
    look: [vote]
    until: vote
    picture: { logs: { say: { vote: vote } } }
  - caption: A needs index 4 next, which B no longer has. So a snapshot replaces the log of A.
    look: [snapshot]
    until: snapshot
    picture: { logs: { say: { snapshot: "everything up to index {index}" } } }
changes:
  - instead: "Short logs: most of what A missed is compacted away"
    what: "Long logs: B has compacted none of its entries"
    set: { cluster.replication.raft.keptEntries: 2000 }
    answer: B still has every entry that A missed, so A needs no snapshot.
    label:
      entries: { node: A, type: receive, name: APPEND, peer: B, detail: { previousIndex: 3 } }
    before:
      look: [snapshot]
      picture: { logs: { say: { snapshot: snapshot, rest: "", read: { tone: good } } } }
    proof:
      look: [entries]
      picture: { logs: { say: { entries: entries, read: { tone: good } } } }
    expect:
      - event: { node: A, type: receive, name: SNAPSHOT, count: 0 }
      - order: [entries, read]
      - operations: { as: read, value: new, count: 1 }
