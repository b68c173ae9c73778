# yaml-language-server: $schema=../scenario.schema.json
name: Unique numbers and a crash, with the fix
lesson: 18
setting: >
  A hands out three numbers, is killed, and is started again. One setting differs: its counter is on disk before a
  number leaves A.
predict: >
  A has given out A:1, A:2 and A:3 when it is killed. Which number does it give out next?
answer: >
  A:4, the next one.
about: >
  The same as lesson 18 but for one setting: A puts its clock on disk before it responds. It is killed in the same place
  and started again, finds its clock, and goes on counting where it stopped. State that a response depends on must
  always be durable before the response is sent.
cluster:
  nodes: [A, B, C]
  clocks: durable
steps:
  - do: { mint: { node: A, client: before } }
    repeat: { times: 3 }
  - do:
      - kill: A
      - restart: A
  - do: { mint: { node: A, client: after } }
    repeat: { times: 3 }
label:
  killed: { action: kill, node: A }
  starts again: { node: A, name: start, nth: 2 }
  first again: { node: A, name: minted, nth: 4 }
expect:
  - operations: { f: mint, outcome: ok, count: 6 }
  - order: [killed, starts again, first again]
  - event: { node: A, name: minted, detail: { id: "A:1" }, count: 1 }
  - unique-ids: true
