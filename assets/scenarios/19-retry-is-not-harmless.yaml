# yaml-language-server: $schema=../scenario.schema.json
name: Retrying a write
lesson: 19
summary: A write times out, and its client tries again.
setting: >
  Two replicas keep a café order. A write replaces the value that its node has, and needs both replicas. Ann writes
  “tea”, but an acknowledgement is lost.
predict: Bob changes the order to coffee. Then Ann retries her write. What is the order now?
choices: ["Coffee, because it is the newer order", Both as siblings, Tea again]
right: Tea again
answer: Ann's write is carried out a second time, and overwrites Bob's write.
about: >
  A timeout does not say that nothing happened. Ann's write was done, and only the acknowledgement was lost. Writing the
  same value twice looks harmless, but not when somebody else writes in between. With a request token (an idempotency
  key), the store recognises the retry, and does not carry it out again.
cluster:
  nodes: [A, B]
  n: 2
  r: 2
  w: 2
  requestTimeout: 500ms
  replication: { hints: false, antiEntropyInterval: 0 }
steps:
  - do:
      - rule: { do: drop, message: REPLICATE_ACK, to: A, name: no acknowledgement }
      - put: { node: A, key: order, value: tea, client: Ann, as: first try }
      - end-rule: no acknowledgement
    caption: Both replicas have Ann's write, but she gets a timeout.
    look: [lost, timed out]
  - do: { put: { node: B, key: order, value: coffee, client: Bob, as: change } }
    caption: Bob changes the order to coffee.
    look: [change]
  - do: { put: { node: A, key: order, value: tea, client: Ann, as: retry } }
    caption: Ann sends her write again. Both replicas store tea.
    look: [retry]
    until: retry answered
  - do: { get: { node: B, key: order, client: reader, as: read } }
label:
  first try: { node: A, name: request, op: put }
  lost: { node: B, type: lost, name: REPLICATE_ACK }
  timed out: { node: A, name: reply, op: put }
  change: { node: B, name: request, op: put }
  retry: { node: A, name: request, op: put, nth: 2 }
  retry answered: { node: A, name: reply, op: put, nth: 2 }
  order stored: { node: A, name: stored }
  read: { node: B, name: reply, op: get }
expect:
  - order: [lost, timed out, change, retry]
  - operations: { as: first try, outcome: unknown, count: 1 }
  - operations: { as: change, outcome: ok, count: 1 }
  - operations: { as: read, values: [tea], count: 1 }
picture:
  diagram:
    clients: true
    only: [timed out, change, retry]
    also: [{ name: request, op: put }, { name: stored }]
    say:
      first try: "tea: timeout"
      change: "coffee: ok"
      timed out: A gives up
      lost: { text: ack lost, on: message }
      retry: "tea: ok"
proof:
  asked: [order stored]
  look: [lost, retry]
  until: retry answered
  picture: { diagram: { say: { retry: { text: "tea: ok", note: taken for a new write, tone: bad } } } }
why:
  - caption: A timeout does not mean that nothing happened. The first try had been carried out.
    look: [lost, timed out]
changes:
  - instead: A plain retry
    what: Both tries have the same request token
    set: { steps.1.do.2.put.token: order-7, steps.3.do.put.token: order-7 }
    answer: The store recognises the retry, and the coffee stays.
    label:
      lookup: { node: A, type: send, name: READ }
    before:
      look: [retry]
      picture:
        {
          diagram:
            {
              clients: false,
              say: { first try: write tea, change: write coffee, retry: { text: retry tea, tone: bad } },
            },
        }
    proof:
      look: [retry]
      until: retry answered
      picture:
        {
          diagram:
            {
              clients: false,
              say:
                {
                  first try: write tea,
                  change: write coffee,
                  lookup: { text: "token known?", on: message },
                  retry: { text: already done, tone: good },
                },
            },
        }
    expect:
      - order: [change, retry]
      - event: { node: A, name: repeated, count: 1 }
      - operations: { as: read, values: [coffee], count: 1 }
