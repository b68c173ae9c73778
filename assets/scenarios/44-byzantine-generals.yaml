# yaml-language-server: $schema=../scenario.schema.json
name: Three Byzantine generals
lesson: 44
summary: Three Byzantine generals, and one of them lies.
setting: >
  A general gives an unsigned order to A and B. Any one of the three may be a traitor, so A and B tell each other what they
  heard, and follow the majority. A tie means retreat. Loyal nodes must all do the same, and obey a loyal general.
predict: The general orders an attack. B is the traitor, and tells A that the order was retreat. Can A tell who lies?
choices: ["Yes, it is B", "Yes, if it asks again", "No"]
right: "No"
answer: A cannot tell who lies. It has no majority, and retreats against the order of a loyal general.
about: >
  This is the algorithm OM(1) from Lamport, Shostak and Pease, "The Byzantine Generals Problem" (1982). A lieutenant
  follows the majority of what it has heard, and retreats if there is none. No other rule works for three nodes. To obey
  a loyal general, A must follow the general's word whatever B says, and so must B. A general who is a traitor then
  makes one attack and the other retreat. More rounds do not help. With m traitors, 3m + 1 nodes are necessary and
  enough. With four nodes and a general who lies, all three lieutenants count the same three orders, so they agree.
  With signed messages, three nodes are enough, because B cannot forge an order. The code is the algorithm
  byzantine-generals. Unlike the paper, it does not count silence as "retreat": it waits for every message.
cluster: { kind: byzantine-generals, nodes: [General, A, B] }
rarePaths: false
steps:
  - do: [{ betray: B }, { rule: { do: hold, message: HEARD, name: reports } }]
  - do: { act: { node: General, action: order, value: attack } }
    caption: The general orders A and B to attack.
    look: [order]
    until: order
  - when: { event: { type: receive, name: ORDER, nth: 2 } }
    do: { end-rule: reports }
    caption: A and B tell each other what they heard. B lies.
    look: [report]
    until: released
    picture:
      diagram:
        say: { A reports: &heard { text: "“I heard {order}”", on: message }, report: *heard }
  - when: { event: { type: receive, name: HEARD, nth: 2 } }
    do: { note: All have heard each other. }
    caption: A has heard attack from the general, and retreat from B. A retreats.
    look: [A retreats]
label:
  betrayal: { name: traitor }
  order: { node: General, name: action }
  to A: { node: General, type: send, peer: A }
  to B: { node: General, type: send, peer: B }
  released: { action: end-rule }
  A reports: { node: A, type: send, name: HEARD, peer: B }
  report: { node: B, type: send, name: HEARD, peer: A }
  reported: { node: A, type: receive, name: HEARD, peer: B }
  A retreats: { node: A, name: label, text: retreat }
expect:
  - order: [to A, report, A retreats]
  - always: { name: loyal nodes agree, is: false }
  - at-end: loyal nodes decide
picture:
  diagram:
    lanes: [A, General, B]
    colours: { attack: blue, retreat: orange, lies: red }
    words: { ORDER: "{order}", HEARD: "heard {order}" }
    say:
      order: ""
      report: "“I heard {order}”"
      A reports: &unnamed { text: "", on: message }
      reported: { text: "", on: message }
proof:
  look: [report, A retreats]
  picture:
    diagram:
      say: { A retreats: { text: a tie means retreat, note: so A disobeys a loyal general } }
why:
  - caption: A has one word against another. Without signatures, it cannot check what B reports.
    look: [to A, report]
    picture: { diagram: { say: { A retreats: word against word } } }
changes:
  - instead: "B is the traitor: it lies, and A disobeys a loyal general"
    what: "The general is the traitor: it gives two different orders"
    set: { steps.1.do.1.betray: General }
    answer: A cannot tell these two runs apart.
    before: &same
      look: [to A, report, A retreats]
      picture: { diagram: { say: { A retreats: "hears the same: a tie means retreat", betrayal: "" } } }
    proof: *same
    expect:
      - event: { node: General, name: traitor }
      - order: [to A, report, A retreats]
      - event: { node: B, name: label, text: retreat }
  - instead: "Three nodes: A counts 1 attack against 1 retreat, and disobeys"
    what: "Four nodes: A and C each count 2 attacks against 1 retreat, and obey"
    set: { cluster.nodes: [General, A, B, C], steps.4.when.event.nth: 6 }
    answer: With four nodes, one traitor is outvoted.
    label:
      to C: { node: General, type: send, peer: C }
      C reports: { node: C, type: send, name: HEARD, peer: A }
      C reported: { node: A, type: receive, name: HEARD, peer: C }
      A tells C: { node: A, type: send, name: HEARD, peer: C }
      report to C: { node: B, type: send, name: HEARD, peer: C }
      C attacks: { node: C, name: label, text: attack }
      A attacks: { node: A, name: label, text: attack }
    before:
      look: [report, A retreats]
      picture: { diagram: { say: { to B: *unnamed, betrayal: "" } } }
    proof:
      look: [report, report to C]
      picture:
        diagram:
          lanes: [C, A, General, B]
          hide: [{ node: B, type: receive, name: HEARD, peer: C }]
          say:
            to B: *unnamed
            to C: *unnamed
            A tells C: *unnamed
            C reports: *unnamed
            report to C: { text: "", on: message, tone: bad }
            report: { text: "“{order}”", tone: bad }
            betrayal: ""
            C attacks: the general and A outvote B
    expect:
      - order: [report, reported, A attacks]
      - order: [C reports, C reported, A attacks]
      - event: { name: label, text: attack, count: 3 }
      - always: loyal nodes agree
