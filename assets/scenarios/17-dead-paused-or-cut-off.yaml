# yaml-language-server: $schema=../scenario.schema.json
name: Dead, paused or cut off?
lesson: 17
summary: What can a failure detector know?
setting: >
  A pings B again and again. Three things happen to B, one after the other: it is killed, paused, and cut off.
predict: While B is silent, which of the three can A tell apart?
choices: [All three, Only the kill from the others, None of them]
right: None of them
answer: All three look the same to A, because each time its ping gets no response before the timeout.
about: >
  These are three very different things: a process that is gone, one that will go on as if nothing had happened, and
  one that keeps working and thinks that the others are gone. A timeout cannot tell them apart. Only when B responds
  again does A learn that it was wrong, and never why. (A refused connection makes A suspect B sooner. But it
  proves no death, and a machine without power refuses nothing.)
cluster:
  nodes: [A, B]
steps:
  - do: { kill: B }
    caption: B is killed. A gets no response, and after a while declares B dead.
    look: [dead]
  - when: { event: { node: A, name: member, about: B, status: dead } }
    within: 30s
    do: { restart: B }
  - when: { settled: [A, B] }
    within: 30s
    do: { pause: B }
    caption: B is back, and then pauses, as in a long garbage collection. A declares B dead again.
    look: [dead again]
    until: dead again
  - when: { event: { node: A, name: member, about: B, status: dead } }
    within: 30s
    do: { resume: B }
  - when: { settled: [A, B] }
    within: 30s
    do: { isolate: B }
    caption: B resumes and responds, too late. Then the network cuts B off.
    look: [late answer]
    until: cut off
    slides:
      - caption: The next ping is lost, and A declares B dead for the third time.
        look: [dead for the third time]
        until: dead for the third time
  - when: { event: { node: A, name: member, about: B, status: dead } }
    within: 30s
    do: { heal: cuts }
  - when: { settled: [A, B] }
    within: 30s
    do: { note: "Each time A saw the same: suspect, dead, and alive again." }
label:
  killed: { action: kill, node: B }
  ping: { node: A, type: send, name: PING, after: killed }
  dead: { node: A, name: member, about: B, status: dead }
  back: { node: B, name: start, nth: 2 }
  paused: { action: pause, node: B }
  second ping: { node: A, type: send, name: PING, after: paused }
  dead again: { node: A, name: member, about: B, status: dead, after: paused }
  late answer: { node: A, type: receive, name: ACK, after: dead again }
  cut off: { action: isolate }
  third ping: { node: A, type: send, name: PING, after: cut off }
  dead for the third time: { node: A, name: member, about: B, status: dead, after: cut off }
expect:
  - order: [killed, dead, paused, dead again, cut off, dead for the third time]
  - same-view:
      node: A
      about: B
      statuses: [suspect, dead, alive]
      after: [killed, paused, cut off]
picture:
  diagram:
    only: [back, ping, second ping, late answer, third ping]
    words: { PING: ping, ACK: ack, start: restarts }
    say:
      dead: { text: “B is dead”, note: "timeout: right" }
      dead again: { text: “B is dead”, note: "timeout: wrong", tone: bad }
      dead for the third time: { text: “B is dead”, note: "timeout: wrong", tone: bad }
proof:
  look: [dead, dead again, dead for the third time]
  until: dead for the third time
why:
  - caption: Two times out of three, A is wrong. A longer timeout errs less often, but detects a crash later.
    look: [dead again, dead for the third time]
changes:
  - instead: "A long pause: no response before the timeout"
    what: "A short pause: it ends before the timeout (time is not to scale)"
    set: { steps.4.when.event.status: suspect }
    answer: After a short pause, B responds in time. A judges only by the length of the silence.
    label:
      first answer: { node: A, type: receive, name: ACK, after: paused }
      cleared: { node: A, name: member, about: B, status: alive, after: paused }
    before:
      look: [dead again]
      until: dead again
      picture: { diagram: { from: paused } }
    proof:
      look: [cleared]
      until: cleared
      picture:
        {
          diagram:
            {
              from: paused,
              say:
                {
                  second ping: { text: "", on: message },
                  first answer: { text: "", on: message },
                  cleared: { text: “B is alive”, tone: good },
                },
            },
        }
    expect:
      - order: [paused, cleared, cut off]
      - event: { node: A, name: member, about: B, status: dead, count: 2 }
