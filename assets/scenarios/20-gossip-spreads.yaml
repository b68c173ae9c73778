# yaml-language-server: $schema=../scenario.schema.json
name: How fast gossip spreads
lesson: 20
summary: News travels through 24 nodes, and nobody tells everybody.
setting: >
  24 nodes gossip. In every round, each tells its news to two others that it picks at random. A message takes one
  round.
predict: A newcomer contacts three nodes. After how many rounds do all 24 know of it?
choices: ["A few: at most 10", About 24, More than 50, Some never hear of it]
right: "A few: at most 10"
answer: A few rounds are enough, because every node that hears the news passes it on.
about: >
  One node that told two others in each round would need 12 rounds. But every node that hears the news passes it on, so
  at first the number of nodes that know nearly triples in each round. Near the end, most messages reach a node that
  knows already, and the curve flattens to an S. The number of rounds grows with the logarithm of the number of nodes.
  It depends on chance: most runs take 4 to 6 rounds. No single message matters, so lost messages only cost time. The
  probes of the failure detector carry the news too. (A node that picks the newcomer sends nothing, because nobody tells
  a node about itself.)
cluster:
  nodes: 24
  preset: lan
  virtualNodes: 8
  replication: { antiEntropyInterval: 0 }
  # Probes carry news too. They are rare here, so that the rounds of gossip do the work.
  membership:
    { gossipNodes: 2, gossipInterval: 400, retransmitMult: 8, probeInterval: 10m, indirectProbes: 0 }
steps:
  # The news of the cluster's own start must die down first.
  - after: 12s
    do:
      - rule: { do: delay, by: 400ms, message: JOIN }
      - rule: { do: delay, by: 400ms, message: GOSSIP }
  - do: { add: newcomer }
    caption: The newcomer contacts three nodes.
    look: [third hears]
    until: third hears
    show: { panel: members, about: newcomer }
  - after: 600ms
    do: { note: The messages of round 2 are under way. }
  # Each note falls between the arrivals of two rounds.
  - after: 400ms
    do: { note: A round is over. }
    repeat: { times: 5, every: 400ms }
    caption: In round 2, the nodes that know pass the news on. Each picks two others at random.
    until: round 2
    picture: &all { spread: { repeats: true } }
    slides:
      - {
          caption: "In round 3, the new receivers pass it on too. A message to a node that knows already is old news.",
          until: round 3,
          picture: *all,
        }
      - {
          caption: "In round 4, all informed nodes send it again. Only the messages that bring news are drawn.",
          until: round 4,
        }
      - { caption: In the end the last node hears it., look: [last hears], until: last hears }
  - after: 5s
    do: { note: About 20 rounds are over. }
label:
  # The newcomer is the first to know of itself.
  third hears: { name: member, about: newcomer, status: alive, nth: 4 }
  last hears: { name: member, about: newcomer, status: alive, nth: 25 }
  round 2: { node: lab, name: note, nth: 2 }
  round 3: { node: lab, name: note, nth: 3 }
  round 4: { node: lab, name: note, nth: 4 }
  the end: { node: lab, name: note, nth: 7 }
expect:
  - spread: { about: newcomer, status: alive, rounds: 10, s-curve: true }
picture:
  spread: {}
proof:
  look: [last hears]
  until: last hears
why:
  - caption: At first the senders multiply. So the rounds grow only with the logarithm of the cluster size.
    look: [third hears]
    until: round 4
  - caption: Near the end the news spreads more slowly, because most messages reach a node that knows already.
    look: [last hears]
    until: the end
    picture: *all
changes:
  - instead: No message is lost
    what: From round 3 on, about half are lost
    set: { steps.3.do: { link: { loss: 0.5 } } }
    answer: Lost messages can only cost time. Every node still hears the news from somebody.
    before: { until: last hears, picture: { spread: { rounds: 12 } } }
    proof:
      look: [last hears]
      until: last hears
      picture: { spread: { rounds: 12 } }
    expect:
      - spread: { about: newcomer, status: alive, rounds: 20 }
      - event: { type: lost, name: GOSSIP, at-least: 20 }
