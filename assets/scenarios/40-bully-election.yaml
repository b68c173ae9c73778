# yaml-language-server: $schema=../scenario.schema.json
name: The bully election
lesson: 40
summary: The bully election, after the leader has crashed.
setting: >
  A node that suspects its leader asks all nodes with a higher number. It gives up if one of them answers,
  and becomes the leader if none answers in time. A node that is asked answers, and starts an election of its own.
predict: The leader N3 crashes, and only N1 notices. Who becomes the leader?
choices: [Nobody, Both, N1, N2]
right: N2
answer: N2 becomes the leader. It answers N1, and no higher node answers N2.
about: >
  This is the bully algorithm from Garcia-Molina's "Elections in a Distributed Computing System" (1982), in the short
  form of the textbooks. It assumes that no message is lost, and that a running node answers within a known time. Only
  then does silence prove a crash. If the lowest of n nodes begins, an election takes on the order of n² messages. In
  the short form, a node that comes back leads at once, so two nodes lead until its message arrives. The paper's
  version halts all lower nodes first. Raft needs no bound on delays to be safe, because a leader needs the votes of a
  majority. The code is the algorithm bully-election.
cluster:
  kind: bully-election
  nodes: [N1, N2, N3]
  settings: { options: { timeout: 1000 } }
assumes: { maxDelay: 200 }
rarePaths: false
steps:
  - after: 1s
    do: { rule: { do: delay, message: ELECT, by: 10ms } }
  - do: { kill: N3 }
    caption: The leader N3 crashes.
  - after: 100ms
    do: { act: { node: N1, action: suspect } }
    caption: N1 suspects the crash, and asks N2 and N3. N2 answers, and asks N3 too.
    look: [N2 answers, N1 gives up]
    until: N1 gives up
  - when: { event: { node: N1, type: receive, name: LEADER } }
    within: 5s
    do: { note: The election is over. }
    caption: N3 does not answer. N2 times out, becomes the leader, and tells N1.
    look: [N2 wins]
    until: over
  - after: 100ms
    do: { restart: N3 }
  - when: { event: { name: label, text: follows N3, nth: 2 } }
    do: { note: N3 leads again. }
label:
  crash: { node: lab, name: kill }
  N1 asks: { node: N1, name: action }
  N1 asks N3: { node: N1, type: send, name: ELECT, peer: N3, after: N1 asks }
  N2 is asked: { node: N2, type: receive, name: ELECT, after: N1 asks }
  N2 answers: { node: N2, type: send, name: ALIVE, after: N1 asks }
  N1 gives up: { node: N1, type: receive, name: ALIVE, after: N1 asks }
  N2 wins: { node: N2, name: timer, after: N1 asks }
  N1 follows: { node: N1, name: label, text: follows N2, after: N1 asks }
  over: { node: lab, name: note }
  back: { node: N3, name: start, nth: 2 }
  end: { node: lab, name: note, nth: 2 }
expect:
  - order: [N1 asks, N2 answers, N1 gives up, N2 wins, N1 follows, back]
  - at-end: all follow one leader
picture:
  diagram:
    lanes: [N3, N2, N1]
    hide: [{ name: LEADER, peer: N3, type: send }]
    colours: { leader: green, electing: orange, follows N2: blue, follows N3: grey }
    words: { ELECT: elect, LEADER: I lead, timer: timeout }
    say:
      crash: crashes
      N1 asks: suspects N3
      N1 asks N3: { text: to N3, on: message }
proof:
  look: [N1 gives up, N2 wins]
  until: over
  picture:
    diagram:
      say:
        N1 gives up: { text: gives up, note: waits for the winner }
        N2 wins: { text: timeout, note: no higher node answers }
why:
  - caption: The algorithm assumes that a running node answers in time. Then silence proves that N3 has crashed.
    look: [N2 wins]
    picture: { diagram: { say: { N2 wins: N3 must be down } } }
  - caption: When N3 comes back, it takes over at once. That gives the bully election its name.
    look: [back]
    until: end
    picture: { diagram: { say: { N1 asks: "", N2 wins: "", back: comes back } } }
changes:
  - instead: "The answer of N2 arrives: N1 gives up, because the higher node wins"
    what: "N2's messages to N1 are lost: N1 declares N2 dead, and both lead"
    set:
      cluster.settings.links: lossy
      steps.1.do:
        [{ rule: { do: delay, message: ELECT, by: 10ms } }, { rule: { do: drop, from: N2, to: N1 } }]
      steps.4: { after: 5s, do: { note: Both lead. } }
    answer: With lost messages, there can be two leaders.
    label:
      N1 wins: { node: N1, name: timer, after: N1 asks }
      claim: { node: N2, type: receive, name: LEADER, peer: N1, after: N1 asks }
      announcement: { node: N2, type: send, name: LEADER, peer: N1, after: N1 asks }
    before:
      look: [N2 answers, N2 wins]
      picture:
        diagram:
          say: { N2 wins: N3 is silent }
    proof:
      look: [N2 answers, N1 wins, N2 wins]
      until: over
      picture:
        diagram:
          say:
            N2 answers: { text: alive, on: message, tone: bad }
            N1 wins: nobody answers
            claim: ignores it
            announcement: { text: I lead, on: message }
            N2 wins: N3 is silent
    expect:
      - order: [N2 answers, N1 wins, N2 wins, over]
      - event: { node: N1, name: label, text: follows N2, count: 0 }
