/** How an element of a set was lost, for each way to lose one and each way to write it into a body. */
import { expect, it } from "vitest";
import type { Detail } from "../../../../../shared/events/event.ts";
import { expectTranscripts, Stage } from "./stage.ts";

type Wording = (value: number) => Detail;
const plain: Wording = (message) => ({ message });
const upTo = (count: number) => Array.from({ length: count }, (_, index) => index);
const [some, all] = [upTo(17), upTo(18)];

/** Nodes in a line, through which the values 0 to 16 have passed. */
function line(count: number, wording = plain): Stage {
  const stage = new Stage("broadcast", count);
  for (const message of some) {
    stage.call("n0", { kind: "broadcast", message });
    for (let to = 1; to < count; to++)
      stage.pass(`n${to - 1}`, `n${to}`, { type: "gossip", ...wording(message) });
    stage.wait(180);
  }
  return stage;
}

const gossip = (wording = plain) => ({ type: "gossip", ...wording(17) });
const broadcast = (stage: Stage) => stage.call("n0", { kind: "broadcast", message: 17 });

/** 17 is dropped on its way to n1. Afterwards n0 sends what `later` gives. */
function dropped(wording: Wording, later?: Detail): Stage {
  const stage = line(3, wording);
  stage.partition(["n0"], ["n1", "n2"]);
  broadcast(stage);
  stage.lose("n0", "n1", gossip(wording));
  stage.wait(2_000);
  stage.heal();
  if (later !== undefined) stage.pass("n0", "n1", { type: "gossip", ...later });
  stage.readAll(all, some, some);
  return stage;
}

const opaque: Wording = (value) => ({ data: btoa(`value ${value}`) });

it("tells how an element was lost", () =>
  expectTranscripts("sets", {
    "dropped and never sent again": () => dropped(plain).transcript(),
    "dropped after two hops, and in two retries"() {
      const stage = line(4);
      stage.partition(["n0", "n1", "n2"], ["n3"]);
      broadcast(stage);
      stage.pass("n0", "n1", gossip());
      stage.pass("n1", "n2", gossip());
      for (let retry = 0; retry < 3; retry++) {
        stage.lose("n2", "n3", gossip());
        stage.wait(1_000);
      }
      stage.heal();
      stage.readAll(all, all, all, some);
      return stage.transcript();
    },
    "dropped by a cut that never ends"() {
      const stage = line(2);
      stage.partition(["n0"], ["n1"]);
      broadcast(stage);
      stage.lose("n0", "n1", gossip());
      stage.readAll(all, some);
      return stage.transcript();
    },
    "not passed on"() {
      const stage = line(3);
      broadcast(stage);
      stage.pass("n0", "n1", gossip());
      stage.readAll(all, all, some);
      return stage.transcript();
    },
    "no message at all"() {
      const stage = new Stage("broadcast", 3);
      for (const message of upTo(3)) stage.call("n0", { kind: "broadcast", message });
      stage.readAll(upTo(3), [], []);
      return stage.transcript();
    },
    "delivered but not read"() {
      const stage = line(2);
      broadcast(stage);
      stage.pass("n0", "n1", gossip());
      stage.readAll(all, some);
      return stage.transcript();
    },
    "read, and then replaced by an older set"() {
      const stage = line(2, (value) => ({ set: upTo(value + 1) }));
      broadcast(stage);
      stage.call("n0", { kind: "read" }, all);
      stage.wait(300);
      stage.pass("n1", "n0", { type: "gossip", set: some });
      stage.readAll(some, some);
      return stage.transcript();
    },
    "lost with the memory of a killed node"() {
      const stage = line(2);
      broadcast(stage);
      stage.wait(200);
      stage.killAndRestart("n0");
      stage.pass("n1", "n0", { type: "sync", messages: some });
      stage.readAll(some, some);
      return stage.transcript();
    },
    "still under way"() {
      const stage = line(2);
      broadcast(stage);
      stage.send("n0", "n1", gossip());
      stage.readAll(all, some);
      return stage.transcript();
    },
    "opaque bodies, and no later message": () => dropped(opaque).transcript(),
    "opaque bodies, and a later message": () => dropped(opaque, opaque(3)).transcript(),
    "a later body was cut"() {
      const stage = dropped(plain, { messages: all });
      const cut = stage.events.findLast(({ type }) => type === "send")!;
      Object.assign(cut, { detail: { body: '{"type":"gossip","messages":[0,1', length: 80 } });
      return stage.transcript();
    },
    "the recording was limited"() {
      const stage = line(2);
      broadcast(stage);
      stage.wait(300);
      stage.local("n0", "limited", { what: "messages", text: "" });
      stage.readAll(all, some);
      return stage.transcript();
    },
    "the nodes were busy with a storm"() {
      const stage = new Stage("broadcast", 2);
      broadcast(stage);
      for (let hop = 0; hop < 2_000; hop++) stage.deliver(stage.send("n1", "n0", { type: "ping" }));
      stage.readAll([17], []);
      return stage.transcript();
    },
    "a read has what nobody added"() {
      const stage = line(2);
      stage.readAll(some, [...some, 99]);
      return stage.transcript();
    },
  }));

/** What became of each message that is shown as carrying the element. */
const fatesIn = (stage: Stage): string[] =>
  stage
    .openSteps()
    .filter(({ arrow, notes = [] }) => arrow !== undefined && !notes.join().includes("does not name"))
    .map(({ arrow }) => (arrow!.lost ? "lost" : "arrived"));

it.each<[string, Wording]>([
  ["in a list", (value) => ({ x: [value] })],
  ["as a key", (value) => ({ x: { [value]: true } })],
  ["as a text", (value) => ({ x: String(value) })],
  ["nested", (value) => ({ x: [{ y: { z: value }, time: 1e12 + value }] })],
  ["below a node's name", (value) => ({ x: { [`n${value % 3}`]: [value] } })],
  ["in pairs with a time", (value) => ({ x: [[value, 1e12]] })],
])("finds an element %s", (_, wording) => {
  expect(fatesIn(dropped(wording))).toEqual(["lost"]);
});

it.each<[string, Wording, Detail]>([
  ["msg_id", (value) => ({ msg_id: value }), { msg_id: 17 }],
  ["in_reply_to", (value) => ({ in_reply_to: value }), { in_reply_to: 17 }],
  ["a count that runs ahead", (value) => ({ count: value + 1 }), { count: 17 }],
  ["a clock", (value) => ({ clock: { n0: 3 * value } }), { clock: { n0: 17 } }],
  ["a part of a number", () => ({}), { message: 3, time: 1_717 }],
])("does not take %s for the element", (_, other, later) => {
  expect(fatesIn(dropped((message) => ({ message, ...other(message) }), later))).toEqual(["lost"]);
});

it("does not take a counter beside the element for one, although it keeps pace with the clients", () => {
  const stage = line(2, (message) => ({ message, ticket: message }));
  stage.partition(["n0"], ["n1"]);
  broadcast(stage);
  stage.lose("n0", "n1", { type: "gossip", message: 17, ticket: 16 });
  for (const [from, to] of [stage.nodes, stage.nodes.toReversed()])
    stage.lose(from!, to!, { type: "gossip", message: 3, ticket: 17 });
  stage.heal();
  stage.readAll(all, some);
  expect(fatesIn(stage)).toEqual(["lost"]);
});

type Message = readonly [from: string, to: string, body: { readonly type: string } & Detail];

/** n0 loses 17 on its way to n1 three times. After the heal, the nodes say what `talk` gives for each of 30 further values. */
function stoppedRetries(talk: (value: number) => readonly Message[]): Stage {
  const stage = line(3);
  stage.partition(["n1"], ["n0", "n2"]);
  broadcast(stage);
  stage.pass("n0", "n2", gossip());
  for (let retry = 0; retry < 3; retry++) stage.lose("n0", "n1", gossip());
  stage.heal();
  const later = upTo(48).slice(18);
  for (const message of later) {
    stage.call("n0", { kind: "broadcast", message });
    for (const said of talk(message)) stage.pass(...said);
    stage.pass("n2", "n1", { type: "ping" });
    stage.call("n0", { kind: "read" }, upTo(message + 1));
    stage.call("n2", { kind: "read" }, upTo(message + 1));
    stage.call("n2", { kind: "read" }, upTo(message + 1));
  }
  stage.readAll(upTo(48), [...some, ...later], upTo(48));
  return stage;
}

it.each<[string, (value: number) => Message[], string[]]>([
  [
    "an acknowledgement of the highest number",
    (message) => [
      ["n1", "n0", { type: "ping" }],
      ["n0", "n1", { type: "gossip", message }],
      ["n1", "n0", { type: "ack", upto: 1_000 + message }],
    ],
    ["sends PING to n0", "sends GOSSIP to n1 message 18", "sends ACK to n0 upto 1018"],
  ],
  [
    "a reply to another message",
    (message) => [
      ["n0", "n1", { type: "gossip", message, msg_id: message }],
      ["n1", "n0", { type: "gossip_ok", in_reply_to: message }],
    ],
    ["sends GOSSIP to n1 message 18"],
  ],
  [
    "a digest that claims too much",
    (message) => [["n1", "n0", { type: "digest", clock: { n0: 1_000 + message } }]],
    ["sends DIGEST to n0 clock {n0: 1018}"],
  ],
])("shows what the two nodes said when the retries stopped: %s", (_, talk, rows) => {
  const open = stoppedRetries(talk).openSteps();
  const said = open.filter(({ arrow, fields }) => arrow !== undefined && fields !== "message 17");
  expect(said.map(({ text, fields }) => [text, fields].join(" ").trim())).toEqual(rows);
});

it("adds nothing after a loss that a later message has made up for", () => {
  const stage = stoppedRetries((message) => [
    ["n2", "n1", { type: "gossip", message: message === 20 ? 17 : message }],
    ["n1", "n0", { type: "ping" }],
  ]);
  const messages = stage.openSteps().filter(({ arrow }) => arrow !== undefined);
  expect(new Set(messages.map(({ fields }) => fields))).toEqual(new Set(["message 17"]));
});
