# yaml-language-server: $schema=../scenario.schema.json
name: A sender that crashes halfway
lesson: 42
summary: Reliable broadcast, and a crash between two sends.
setting: >
  A broadcast is one message to each node, sent one after the other. A node that gets it for the first time delivers it
  to its application, and relays it to all but the node that it came from. The links lose no message.
predict: A broadcasts hello. It sends to B, and crashes before it sends to C. Do B and C deliver hello?
choices: [Neither, Only B, Both]
right: Both
answer: B and C both deliver hello, because B relays it.
about: >
  Hadzilacos and Toueg define reliable broadcast in "Fault-Tolerant Broadcasts and Related Problems" (1993). This
  algorithm is called eager reliable broadcast. If one node that never crashes delivers a message, all
  such nodes do. Reliable links alone do not give that: without the relay it is best-effort broadcast. The algorithm
  needs no timeout and no majority, but (n − 1)² messages for each broadcast among n nodes. It promises nothing about
  what a node delivered before it crashed. Uniform reliable broadcast does, for example by delivering only what a
  majority has relayed. The code is the algorithm reliable-broadcast.
cluster: { kind: reliable-broadcast, nodes: [A, B, C] }
rarePaths: false
steps:
  - do: [{ crash: { node: A, sends: 1 } }, { rule: { do: delay, by: 300ms } }]
  - do: { act: { node: A, action: broadcast, value: hello } }
    caption: A sends hello to B, and crashes before it sends to C.
    look: [broadcast]
    until: down
  - when: { event: { node: C, name: output } }
    do: { note: The broadcast is over. }
    caption: B gets hello, delivers it, and relays it to C.
    look: [B delivers, relay]
    until: relay
    slides:
      - caption: C gets hello and delivers it. Its own relay goes to A, which is down.
        look: [C delivers]
        picture:
          diagram:
            say: { relay of C: { text: to A, on: message } }
label:
  broadcast: { node: A, name: action }
  crash: { node: A, name: crash }
  down: { node: lab, name: exited }
  B delivers: { node: B, name: output }
  relay: { node: B, type: send, name: NEWS }
  relay of C: { node: C, type: send, name: NEWS }
  C delivers: { node: C, name: output }
expect:
  - order: [crash, B delivers, relay, C delivers]
  - at-end: all or none
picture:
  diagram:
    hide: [{ node: C, type: send }]
    colours: { has hello: green, hello: green }
    words: { NEWS: "{text}", action: "broadcasts {value}" }
    say:
      crash: crashes before it sends to C
proof:
  look: [relay, C delivers]
  picture: { diagram: { say: { relay: { text: "B relays {text}", on: message } } } }
why:
  - caption: B cannot know where A has stopped, so it always relays. What one survivor has, all survivors will get.
    look: [B delivers, relay]
    picture: { diagram: { say: { B delivers: did C get it?, relay: { text: relays anyway, on: message } } } }
changes:
  - instead: "B relays: both surviving nodes have hello"
    what: "Nobody relays: C never gets hello"
    set:
      cluster.settings: { options: { relay: false } }
      steps.3: &later { after: 5s, do: { note: C has nothing. } }
    answer: Without the relay, the surviving nodes disagree.
    proof:
      look: [B delivers]
      picture: { diagram: { say: { B delivers: does not relay } } }
    expect:
      - order: [crash, B delivers]
      - event: { node: C, name: output, count: 0 }
      - at-end: { name: all or none, is: false }
  - instead: "The relay arrives: both surviving nodes have hello"
    what: "The relay is lost: nobody sends it again"
    set:
      cluster.settings: { links: lossy }
      steps.1.do:
        - crash: { node: A, sends: 1 }
        - rule: { do: drop, from: B }
        - rule: { do: delay, by: 300ms }
      steps.3: *later
    answer: C never gets hello. The algorithm needs links that lose nothing.
    proof:
      look: [relay]
      picture: { diagram: { say: { relay: { text: the relay is lost, on: message, tone: bad } } } }
    expect:
      - order: [crash, B delivers, relay]
      - event: { node: C, name: output, count: 0 }
      - at-end: { name: all or none, is: false }
