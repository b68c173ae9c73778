# yaml-language-server: $schema=../scenario.schema.json
name: Raft log replication
lesson: 49
summary: A write goes through Raft, one message at a time.
setting: >
  Each node has a log of numbered entries. It applies an entry only when it knows that the entry is committed, which
  means final. B is the leader, and all logs end with the empty entry 3. B counts who has its last entry.
predict: A client asks B to write x = tea. When does B acknowledge the write?
choices: [When B has stored it, When one follower has confirmed it, When both followers have confirmed it]
right: When one follower has confirmed it
answer: B responds when one follower has confirmed the entry. Including B, a majority has it.
about: >
  This is log replication from Ongaro and Ousterhout's "In Search of an Understandable Consensus Algorithm" (2014),
  §5.3, where the message with the entry is called AppendEntries. It also names the index and the term of the entry
  before, and a follower that lacks that one refuses. A leader commits an entry of its own term when a majority has
  stored it. It commits an entry of an earlier term only together with one of its own; lesson 29 shows why. The commit
  index is the last entry that a node knows to be committed. It travels with the next entry, or with the next
  heartbeat if there is none. The empty entry, or no-op, is the one that every leader appends after its election.
cluster:
  nodes: [A, B, C]
  requestTimeout: 2s
  replication:
    consistency: strong
    antiEntropyInterval: 0
    raft: { electionTimeout: 8s, preVote: false }
rarePaths: false
steps:
  - do: { transfer: { to: B } }
    show: raft
  - after: 200ms
    do:
      - link: { latency: 50ms }
      - link: { from: B, to: C, latency: 70ms }
      - link: { from: C, latency: 70ms }
  - do: { put: { node: B, key: x, value: tea, as: write } }
    caption: A client writes x = tea. B appends entry 4, counts itself, and sends the entry to the followers.
    look: [request]
    until: request
    slides:
      - caption: The entry reaches A, which stores it and confirms. Its box is dashed until A knows that it is committed.
        look: [A stores]
        until: A stores
      - caption: The entry reaches C, which stores it and confirms too. Neither confirmation has reached B yet.
        look: [C stores]
        until: C stores
      - caption: A's confirmation reaches B. That makes a majority, so B commits, applies the write and responds.
        look: [A has it]
        until: A has it
      - caption: C's confirmation reaches B. B notes that C is up to date. The client did not wait for this.
        look: [C has it]
        until: C has it
      - caption: B sends heartbeats at regular times. The next one carries its commit index, which is now 4.
        look: [tells A, tells C]
        until: tells C
      - caption: The heartbeat reaches A. Now A knows that entry 4 is committed, and applies it.
        look: [A commits]
        until: A commits
      - caption: It reaches C, which applies the entry too. All nodes have the same log and the same x.
        look: [C commits]
        until: C commits
  - after: 3s
    do: { note: The write is over. }
label:
  request: { node: B, name: request, op: put }
  to A: { node: B, type: send, name: APPEND, peer: A, after: request }
  A stores: { node: A, type: receive, name: APPEND, after: request }
  C stores: { node: C, type: receive, name: APPEND, after: request }
  C confirms: { node: C, type: send, name: APPEND_ACK, after: request }
  A has it: { node: B, type: receive, name: APPEND_ACK, peer: A, after: request }
  reply: { node: B, name: reply, op: put }
  C has it: { node: B, type: receive, name: APPEND_ACK, peer: C, after: request }
  tells A: { node: B, type: send, name: HEARTBEAT, peer: A, after: request }
  tells C: { node: B, type: send, name: HEARTBEAT, peer: C, after: request }
  A commits: { node: A, type: receive, name: HEARTBEAT, after: request }
  C commits: { node: C, type: receive, name: HEARTBEAT, after: request }
  applied: { node: B, name: raft-apply }
expect:
  - operations: { as: write, outcome: ok, count: 1 }
  - order: [request, A stores, A has it, reply, C has it]
  - event: { name: raft-apply, detail: { index: 4 }, count: 3 }
  - raft-invariants: hold
picture:
  diagram:
    states: [role, term, log, commit, { field: copies, as: counted, at: [B] }]
    hide: [{ node: lab, name: link }, { name: HEARTBEAT_ACK }]
    also: [{ name: APPEND_ACK }]
    roles: false
    words: { APPEND: entry, APPEND_ACK: stored, HEARTBEAT: "commit {commit}", HEARTBEAT_ACK: alive }
    say:
      request: write
      reply: done
      tells A: &drawn { on: message }
      tells C: *drawn
proof:
  asked: [applied, reply]
  look: [A has it]
  until: C commits
  picture: { diagram: { states: [log] } }
why:
  - caption: A and B are a majority, so any later leader needs a vote from one of them. Neither votes for a node without entry 4.
    look: [request, A stores]
    until: A has it
  - caption: Followers cannot see who else has an entry. So they apply it only when the leader says so.
    look: [A commits, C commits]
changes:
  - instead: The entry reaches the followers
    what: Every message with the entry is lost
    set:
      {
        steps.3.do:
          [{ rule: { do: drop, message: APPEND } }, { put: { node: B, key: x, value: tea, as: write } }],
      }
    answer: B alone is not a majority. It keeps the entry, but cannot commit it, and the client's request times out.
    before:
      look: [A has it]
      picture:
        {
          diagram:
            {
              states: &short [log, commit],
              say: { to A: &silent { text: "", on: message }, C confirms: *silent },
            },
        }
    proof:
      look: [reply]
      until: reply
      picture: { diagram: { states: *short, say: { reply: { text: timed out, tone: bad } } } }
    expect:
      - operations: { as: write, outcome: ok, count: 0 }
      - order: [request, reply]
      - event: { name: raft-commit, detail: { index: 4 }, count: 0 }
      - raft-invariants: hold
