# yaml-language-server: $schema=../scenario.schema.json
name: "Primary and backup: the primary crashes"
lesson: 41
summary: Primary-backup replication, and a primary that falls silent.
setting: >
  The primary A replicates each write to its backup B, and confirms it to the client when B has responded. If one node
  hears nothing from the other for too long, it goes on alone.
predict: A confirms milk. Then A takes eggs, and crashes before it has sent it to B. Is a confirmed write lost?
choices: ["Yes, milk", "Yes, eggs", "No"]
right: "No"
answer: No confirmed write is lost. B takes over with milk, and A has never confirmed eggs.
about: >
  Primary-backup replication goes back to Alsberg and Day, "A Principle for Resilient Sharing of Distributed
  Resources" (1976). The client of the second write gets no response, and must send it again to the new primary. Two
  nodes survive one crash only if silence proves a crash, which needs a bound on delays. Without one, B cannot tell a
  dead primary from a slow one (lesson 17), and both may serve clients. This is called split brain. Real systems let a
  third party decide who is the primary, such as a lock service or a shared disk, or they ask a majority as Raft does.
  The code is the algorithm primary-backup.
cluster:
  kind: primary-backup
  nodes: [A, B]
  settings: { options: { beat: 1500, timeout: 2500 } }
assumes: { maxDelay: 250 }
rarePaths: false
steps:
  - after: 100ms
    do: { note: Both nodes run. }
  - when: { event: { node: B, type: receive, name: BEAT } }
    do: { act: { node: A, action: write, value: milk } }
    caption: A replicates milk to B. When B has responded, A confirms the write.
    look: [confirmed]
    until: confirmed
  - when: { event: { node: A, name: output } }
    do: [{ crash: { node: A, sends: 0 } }, { act: { node: A, action: write, value: eggs } }]
    caption: A takes eggs, and crashes before it sends the write to B.
    look: [eggs]
    until: down
  - when: { event: { node: B, name: timer } }
    do: { note: B has taken over. }
    caption: B hears nothing more from A. It times out, and becomes the primary.
    look: [takeover]
label:
  beat: { node: A, name: timer }
  next beat: { node: A, name: timer, nth: 2 }
  milk: { node: A, name: action }
  copy: { node: A, type: send, name: COPY }
  stored: { node: B, type: receive, name: COPY }
  confirmed: { node: A, name: output }
  eggs: { node: A, name: action, nth: 2 }
  crash: { node: A, name: crash }
  down: { node: lab, name: exited }
  takeover: { node: B, name: timer }
expect:
  - order: [stored, confirmed, eggs, crash, takeover]
  - event: { name: output, text: eggs, count: 0 }
  - always: no acknowledged write is lost
  - always: one primary
picture:
  diagram:
    from: milk
    hide: [{ name: BEAT }, { name: timer, detail: { timer: beat } }]
    colours: { primary: green, backup: grey }
    words: { output: "confirms {text}" }
    say:
      crash: crashes
      takeover: timeout
proof:
  look: [confirmed, takeover]
  picture:
    diagram:
      say:
        confirmed: { text: "confirms {text}", note: when B has it, tone: good }
        eggs: { text: "write {value}", note: never confirmed }
        takeover: { text: "takes over with {log}", note: because A is silent, tone: good }
why:
  - caption: While B is its backup, A confirms only what B has. So a crash of A loses no confirmed write.
    look: [stored, confirmed]
    picture: { diagram: { say: { stored: first B has it, takeover: takes over } } }
  - caption: A running primary sends heartbeats. If each arrives within a known time, silence proves a crash.
    look: [takeover]
    picture:
      diagram:
        from: beat
        hide: []
        say:
          beat: ""
          next beat: ""
          milk: ""
          confirmed: ""
          eggs: ""
          takeover: { text: no heartbeat, note: A must be down }
changes:
  - instead: "A has crashed: B is right to take over"
    what: "The network is only slow: each declares the other dead, and both are primary"
    set:
      steps.3.do: [{ rule: { do: delay, from: A, by: 3s } }, { act: { node: A, action: write, value: eggs } }]
      steps.4.when: { event: { node: B, type: receive, name: COPY } }
      steps.3.until: null
    answer: Without a bound on delays, there can be two primaries.
    label:
      alone: { node: A, name: timer, detail: { timer: silence } }
      slow copy: { node: A, type: send, name: COPY, nth: 2 }
      late: { node: B, type: receive, name: COPY, nth: 2 }
    before:
      look: [takeover]
      picture: { diagram: { from: eggs, say: { takeover: "timeout: takes over" } } }
    proof:
      look: [takeover, alone, late]
      picture:
        diagram:
          from: eggs
          say:
            takeover: { text: "timeout: takes over without eggs", tone: bad }
            alone: { text: "timeout: confirms eggs alone", tone: bad }
            slow copy: { text: the write is slow, on: message }
            late: ignores the write
    expect:
      - order: [takeover, alone, late]
      - always: { name: one primary, is: false }
      - always: { name: no acknowledged write is lost, is: false }
