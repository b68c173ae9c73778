# yaml-language-server: $schema=../scenario.schema.json
name: Paxos chooses a value
lesson: 50
summary: Paxos with one proposer, one message at a time.
setting: >
  Three nodes must choose one value for good. The proposer numbers its attempt, which is called a ballot. It asks all
  nodes to promise for the ballot, and then to accept a value. It asks itself too.
predict: A proposes milk. From which moment on can no other value be chosen?
choices:
  - When a majority has promised
  - When one node has accepted milk
  - When a majority has accepted milk
  - When all nodes have learned the result
right: When a majority has accepted milk
answer: Milk is chosen as soon as a majority has accepted it, here A and B. The nodes learn that only later.
about: >
  This is Paxos for one value, from Lamport's "Paxos Made Simple" (2001). Each node has all three roles: proposer,
  acceptor and learner. In the first phase, an acceptor promises to refuse lower ballots, and reports the last proposal
  that it has accepted. With the promises of a majority, the proposer takes the reported value with the highest ballot,
  or its own if none is reported. In the second phase, an acceptor accepts unless it has promised a higher ballot. A
  value is chosen when a majority has accepted it in one ballot. Learning that is a separate matter: here only the
  proposer hears "accepted", and then tells the others. If it crashes first, a value can be chosen and no node knows it.
  Lesson 36 adds a second proposer. The code is the algorithm paxos.
cluster:
  kind: paxos
  nodes: [A, B, C]
  settings: { options: { timeout: 5000 } }
rarePaths: false
steps:
  - do:
      - link: { latency: 50ms }
      - link: { from: A, to: C, latency: 70ms }
      - link: { from: C, latency: 70ms }
  - do: { act: { node: A, action: propose, value: milk } }
    caption: A wants milk. It begins ballot 1, and sends “prepare” to all nodes. That message has no value in it.
    look: [A prepares]
    until: A prepares
    slides:
      - caption: A gets its own “prepare”. It promises to refuse all ballots lower than this one.
        look: [A promises]
        until: A promises
      - caption: A gets its own promise, and counts it. It needs those of a majority.
        look: [promise of A]
        until: promise of A
      - caption: “Prepare” reaches B. B promises too, and reports that it has accepted nothing so far.
        look: [B promises]
        until: B promises
      - caption: “Prepare” reaches C, which promises and reports the same.
        look: [C promises]
        until: C promises
      - caption: B's promise makes a majority. Nobody has reported a value, so A asks all to accept milk, and counts anew.
        look: [promise of B]
        until: promise of B
      - caption: A gets its own “accept”. It has promised no higher ballot, so it accepts milk in ballot 1.
        look: [A accepts]
        until: A accepts
      - caption: A gets its own “accepted”, and counts it. Again it needs a majority.
        look: [A has accepted]
        until: A has accepted
      - caption: C's promise reaches A late. A does not need it any more.
        look: [promise of C]
        until: promise of C
      - caption: “Accept” reaches B, which accepts milk. Now a majority has accepted it.
        look: [B accepts]
        until: B accepts
      - caption: “Accept” reaches C, which accepts milk too.
        look: [C accepts]
        until: C accepts
      - caption: B's “accepted” reaches A. A counts a majority, learns that milk is chosen, and tells the others.
        look: [A learns]
        until: A learns
      - caption: C's “accepted” reaches A, and changes nothing.
        look: [C has accepted]
        until: C has accepted
      - caption: “Chosen” reaches B. B learns that the value is milk.
        look: [B learns]
        until: B learns
      - caption: “Chosen” reaches C. Now all nodes know the value.
        look: [C learns]
        until: C learns
  - after: 1s
    do: { note: The ballot is over. }
label:
  A prepares: { node: A, name: timer }
  A promises: { node: A, type: receive, name: PREPARE }
  promise of A: { node: A, type: receive, name: PROMISE, peer: A }
  B promises: { node: B, type: receive, name: PREPARE }
  C promises: { node: C, type: receive, name: PREPARE }
  promise of B: { node: A, type: receive, name: PROMISE, peer: B }
  A accepts: { node: A, type: receive, name: ACCEPT }
  A has accepted: { node: A, type: receive, name: ACCEPTED, peer: A }
  promise of C: { node: A, type: receive, name: PROMISE, peer: C }
  B accepts: { node: B, type: receive, name: ACCEPT }
  C accepts: { node: C, type: receive, name: ACCEPT }
  A learns: { node: A, type: receive, name: ACCEPTED, peer: B }
  C has accepted: { node: A, type: receive, name: ACCEPTED, peer: C }
  B learns: { node: B, type: receive, name: CHOSEN }
  C learns: { node: C, type: receive, name: CHOSEN }
  first to know: { name: output }
expect:
  - order: [A promises, promise of B, A accepts, B accepts, A learns, first to know, C learns]
  - event: { name: output, text: milk, count: 3 }
  - always: one value is chosen
picture:
  diagram:
    lanes: [B, A, C]
    from: A prepares
    states: [promised, accepted, { field: chosen, as: learned }, { field: votes, as: counted, at: [A] }]
    hide: [{ node: lab, name: link }, { name: label }, { name: action }]
    colours: { milk: blue }
    words:
      PREPARE: prepare
      PROMISE: promise
      ACCEPT: accept
      ACCEPTED: accepted
      CHOSEN: chosen
      timer: ""
      output: ""
proof:
  look: [A accepts, B accepts]
  until: C learns
  picture:
    diagram:
      states: [accepted]
      words: { output: learns }
      say: { B accepts: milk is chosen here }
why:
  - caption: Any later ballot needs the promise of A or B. Either would report milk, so that ballot must propose milk too.
    look: [A accepts, B accepts]
    until: B accepts
  - caption: Promises fix no value. Nobody has accepted milk yet, so a higher ballot could still choose another value.
    look: [A promises, B promises]
    until: promise of B
changes:
  - instead: C takes part
    what: C is cut off
    set: { steps.2.do: [{ isolate: C }, { act: { node: A, action: propose, value: milk } }] }
    answer: A and B are a majority, so they choose milk without C.
    before:
      look: [A accepts, B accepts]
      picture: &short
        diagram:
          {
            states: [accepted, { field: chosen, as: learned }],
            words: { PREPARE: "", PROMISE: "", CHOSEN: "" },
          }
    proof:
      look: [A accepts, B accepts]
      until: B learns
      picture: *short
    expect:
      - order: [A accepts, B accepts, A learns, B learns]
      - event: { name: output, text: milk, count: 2 }
      - always: one value is chosen
