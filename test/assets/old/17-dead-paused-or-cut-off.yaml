name: Dead, paused or cut off?
lesson: 17
setting: >
  Three nodes. Three things happen to C, one after the other: it is killed, it is paused, and it is cut off from
  the others. Each time it comes back.
predict: >
  Watch B. Can it tell which of the three happened to C?
answer: >
  No. All three are the same silence to B.
about: >
  C is killed, then paused, then cut off from the others. These are three very different things: a process that is
  gone, one that will go on as if nothing had happened, and one that works on and thinks the others are gone. All that
  B ever gets of any of them is silence, and so its view goes the same way each time. Only when C answers again
  does B learn that it was wrong, and never why.
cluster:
  nodes: [A, B, C]
steps:
  - do: { kill: C }
  - when: { event: { node: B, name: member, about: C, status: dead } }
    within: 30s
    do: { restart: C }
  - when: { settled: [A, B, C] }
    within: 30s
    do: { pause: C }
  - when: { event: { node: B, name: member, about: C, status: dead } }
    within: 30s
    do: { resume: C }
  - when: { settled: [A, B, C] }
    within: 30s
    do: { isolate: C }
  - when: { event: { node: B, name: member, about: C, status: dead } }
    within: 30s
    do: { heal: cuts }
  - when: { settled: [A, B, C] }
    within: 30s
    do: { note: "Each time B saw the same: suspect, dead, and alive again." }
label:
  killed: { action: kill, node: C }
  paused: { action: pause, node: C }
  cut off: { action: isolate }
  dead: { node: B, name: member, about: C, status: dead }
  dead again: { node: B, name: member, about: C, status: dead, nth: 2 }
  dead for the third time: { node: B, name: member, about: C, status: dead, nth: 3 }
expect:
  - order: [killed, dead, paused, dead again, cut off, dead for the third time]
  - same-view:
      node: B
      about: C
      statuses: [suspect, dead, alive]
      after: [killed, paused, cut off]
