/** The words and numbers of the store's decisions, and what is shown where a recording does not tell them. */
import { expect, it } from "vitest";
import { numbersAt } from "../../../../../../shared/pictures/cluster/shown-key.ts";
import type { RecordedEvent } from "../../../../../../shared/events/event.ts";
import { detailOf } from "../../../../../../shared/events/typed.ts";
import { asKey } from "../../../../../../shared/ids.ts";
import { EventLog } from "../../../../../../shared/trace/event-log.ts";
import { addEarlierEvents } from "../../../../../../shared/trace/search/subjects.ts";
import { Instructor } from "../../../../lab/hand/instructor.ts";
import { simulatedLab } from "../../../../lab/hand/simulated.ts";
import { explainedIn, shownBy, shownIn, showSiblings } from "./shown.ts";
import { comparisonAt } from "../../../../../../shared/explain/causes/comparison.ts";
import { explainRow } from "../../../../../../shared/explain/causes/rows.ts";
import { Inquiry } from "../../../../../../shared/explain/explanation.ts";
import { Causality } from "../../../../../../shared/trace/order/causality.ts";
import { outlineOf } from "../../../../../../shared/trace/outline/outline.ts";

async function begin(...cluster: Parameters<Instructor["begin"]>): Promise<Instructor> {
  const by = new Instructor(simulatedLab(1, "real"));
  await by.begin(...cluster);
  return by;
}

it("shows a textbook's vectors, and why a node keeps both", () =>
  showSiblings(new Instructor(simulatedLab(1, "real"))));

it("tells two equal values of two clients at one node apart, by dot and context", async () => {
  const by = await begin();
  for (const client of ["ann", "bob"]) await by.put(1, "Tuesday", { client, context: {} });
  const { replicas, cards, sentences } = await shownBy(by);
  expect(replicas[0]).toBe("Tuesday (node-1, 1) {} | Tuesday (node-1, 2) {}");
  expect(cards.at(-1)).toMatch(/: Tuesday \(node-1, 1\) \{\} \| Tuesday \(node-1, 2\) \{\}$/);
  expect(sentences.at(-1)).toBe("node-1 keeps both: neither version has seen the other.");
});

it("gives a table dots from the moment at which the labels beside it have them", async () => {
  const by = await begin();
  for (const value of ["bread", "milk"]) await by.finish(await by.put(1, value));
  await by.put(1, "eggs", { context: {} });
  const eventLog = EventLog.of(await by.events());
  const row = outlineOf(eventLog).rows.find(({ title }) => title.includes("milk"))!;
  const { comparison } = explainRow(new Inquiry(eventLog, new Causality(eventLog)), row)!;
  const { at } = eventLog.all.find(({ name }) => name === "conflict")!;
  const cellsAt = (moment: number) =>
    comparisonAt(eventLog, comparison!, moment).rows.map(({ cells }) =>
      cells.map(({ text }) => text).join(" "),
    );
  expect(cellsAt(at - 0.001)).toEqual(["1", "2"]);
  expect(cellsAt(at)).toEqual(["(node-1, 1) 0", "(node-1, 2) 1"]);
  expect((await shownBy(by)).replicas[1]).toBe("milk (node-1, 2) {node-1: 1}");
});

it("shows a tombstone as deleted, and ignores the copy that it has overtaken", async () => {
  const by = await begin();
  const { answer } = await by.put(1, "milk", { w: 1 });
  const { context } = answer!;
  void by.lab.send("data.delete", { node: "node-1", key: "cart", context }).catch(() => undefined);
  const { waiting } = await by.lab.call("hand.set", { on: true });
  expect((await shownBy(by)).cards).toContain("node-2: deleted {node-1: 2}");
  for (const { id } of waiting.filter(({ to }) => to === "node-2").toReversed())
    await by.lab.call("hand.deliver", { id });
  expect((await shownBy(by)).sentences.at(-1)).toBe(
    "node-2 ignores “milk”: it holds the deletion, which has seen that version.",
  );
});

it.each([
  [1, {}, "“1” has seen “0”, and so is newer"],
  [2, {}, "“1” has seen “0”, and so is newer"],
  [2, { cart: "last-write-wins" }, "“1” has a later timestamp than “0”"],
] as const)("says why 1 wins a read of 1 and 0 at node-%i, with %o", async (node, conflicts, why) => {
  const by = await begin({ replication: { conflicts } });
  await by.finish(await by.put(1, "0"));
  await by.put(1, "1", { w: 1 });
  await by.get(node);
  await by.deliver(`ask ${node}>${3 - node}`, "answer");
  expect((await shownBy(by)).sentences).toContain(
    `node-${node} responds “1”: node-1 and node-2 have responded, and R is 2; ${why}.`,
  );
});

it("explains the counter of a hybrid timestamp", async () => {
  const by = await begin({ replication: { conflicts: { cart: "last-write-wins" } } });
  await by.lab.call("node.clock", { node: "node-3", offset: -5_000 });
  await by.finish(await by.put(1, "1"));
  await by.put(3, "2");
  const { replicas, sentences } = await shownBy(by);
  expect(replicas[2]).toMatch(/^2 @ [\d:.]+\+1$/);
  expect(sentences.at(-1)).toBe(
    "node-3 replaces “1” with “2”: “2” has the later timestamp. With +1, a hybrid clock orders a write after the writes that its node has seen.",
  );
});

it("says who has not answered, and who is not available", async () => {
  const by = await begin({ replication: { hints: false } });
  const write = await by.put(1, "milk", { w: 3 });
  await by.deliver("copy 1>2", "ack 2>1");
  while (write.outcome === "waits") await by.pass();
  await by.lab.call("node.kill", { node: "node-3" });
  await by.get(1, { r: 3 });
  expect((await shownBy(by)).sentences.slice(-2)).toEqual([
    "node-1 fails the write: W is 3, but it counts only node-1 and node-2, and no response has come from node-3 in time.",
    "node-1 fails the read: R is 3, but node-3 is not available.",
  ]);
});

it("counts nothing where the past of the key is not known", async () => {
  const by = await begin();
  for (const value of ["bread", "milk", "eggs"]) await by.finish(await by.put(1, value));
  const events = await by.events();
  const writes = events.filter((event) => detailOf(event, "stored").context !== undefined);
  const [, milk, eggs] = writes.map((event) => detailOf(event, "stored").dot);
  expect(shownIn(EventLog.of(events)).replicas[0]).toBe("eggs {node-1: 3}");

  const resumed = events.with(0, { ...events[0]!, detail: { ...events[0]!.detail, resumed: true } });
  expect(shownIn(EventLog.of(resumed)).replicas[0]).toBe("eggs");
  const [old, counter] = [milk, eggs].map((dot) => dot!.split(":")[1]);
  expect(explainedIn(resumed).at(-1)).toEqual([
    expect.stringMatching(/^Raw counters of cart +dot +node-1$/),
    expect.stringContaining(` (node-1, ${old}) `),
    expect.stringMatching(new RegExp(String.raw`^eggs \(new\) +\[\(node-1, ${counter}\)\] +\[${old}\]$`)),
    expect.stringMatching(
      /includes the dot of the old one, so node-1 replaces “milk” with “eggs”. .* raw counters/,
    ),
  ]);
  const withoutFirst = events.filter(({ request }) => request !== writes[0]!.request);
  expect(shownIn(EventLog.of(withoutFirst)).replicas[0]).toBe("eggs");

  const from = events.find(({ request }) => request === writes[2]!.request)!.id;
  const part = new EventLog({ from, first: events[0]!.at, lanes: {}, lasting: [events[0]!] });
  part.append(events.filter(({ id }) => id >= from));
  const numbersInPart = () => numbersAt(part, asKey("cart"), null)(eggs!);
  expect(numbersInPart()).toBeNull();
  addEarlierEvents(
    part,
    asKey("cart"),
    events.filter(({ id, key }) => id < from && key === "cart"),
  );
  expect(numbersInPart()).toBe("{node-1: 3}");
});

const explanationOf = (eventLog: EventLog, title: string) =>
  explainRow(
    new Inquiry(eventLog, new Causality(eventLog)),
    outlineOf(eventLog).rows.findLast((row) => row.title.includes(title))!,
  )!;

it.each(["clock", "disk"])("counts on under a new name when a node has lost its %s", async (lost) => {
  const lab = simulatedLab(1, "real");
  const by = new Instructor(lab);
  await by.begin();
  await by.finish(await by.put(1, "milk"));
  await by.lab.call("hand.set", { on: false });
  await by.lab.call("node.kill", { node: "node-1" });
  if (lost === "disk") await by.lab.call("node.wipe", { node: "node-1" });
  await by.lab.call("node.restart", { node: "node-1", clock: lost === "clock" ? "lose" : "keep" });
  await lab.pass(5_000);
  await by.lab.call("data.put", { node: "node-1", key: "cart", value: "eggs" });
  expect((await shownBy(by)).replicas[0]).toBe("eggs {node-1: 1, node-1′: 1}");
  const eventLog = EventLog.of(await by.events());
  expect(explanationOf(eventLog, "eggs").comparison).toMatchObject({
    title: "Version vectors of cart",
    conclusion: expect.stringContaining("node-1′ is node-1 under a new actor name."),
  });
  expect(explanationOf(eventLog, "restarted").stages![1]).toMatchObject({
    text: expect.stringContaining("Its next write is safe: it writes under the new actor name node-1′"),
    lesson: { id: "18-crash-amnesia" },
  });
});

const stageOf = (events: readonly RecordedEvent[]) =>
  explanationOf(EventLog.of(events), "restarted").stages![1]!.text;

it("does not call a write safe that a wiped node has made under its old name", async () => {
  const lab = simulatedLab(1, "real");
  const by = new Instructor(lab);
  await by.begin();
  await by.finish(await by.put(1, "milk"));
  await by.lab.call("hand.set", { on: false });
  for (const command of ["node.kill", "node.wipe", "node.restart"] as const)
    await by.lab.call(command, { node: "node-1" });
  await lab.pass(5_000);
  expect(stageOf(await by.events())).toContain("Its writes are safe once it has a new actor name.");
  await by.lab.call("data.put", { node: "node-1", key: "cart", value: "eggs" });
  const underOldName = JSON.stringify(await by.events()).replaceAll(/\._[0-9a-z]{7}/g, "");
  expect(stageOf(JSON.parse(underOldName) as RecordedEvent[])).toContain("Its write of cart is not safe");
});

it("counts a key of a resumed cluster only if every node has listed all its data without that key", async () => {
  const by = await begin();
  await by.finish(await by.put(1, "milk"));
  const [cluster, ...events] = await by.events();
  const shownAfter = (third: object | null) => {
    const listings = [{}, {}, third].flatMap((more, index) => {
      const start = events.find(({ name, node }) => name === "start" && node === `node-${index + 1}`)!;
      const detail = { lines: [], ms: 0, held: [["lamp", "node-1:7"]], heldHints: [], ...more };
      return more === null ? [] : { ...start, name: "recovered", detail, id: events.at(-1)!.id + 1 + index };
    });
    const resumed = { ...cluster!, detail: { ...cluster!.detail, resumed: true } };
    return shownIn(EventLog.of([resumed, ...events, ...listings])).replicas[0];
  };
  expect(shownAfter({})).toBe("milk {node-1: 1}");
  const doubts = [
    null,
    { held: [["cart", "node-1:7"]] },
    { heldHints: [["node-2", "cart", "node-1:7"]] },
    { more: 1 },
    { moreHints: 1 },
  ];
  expect(doubts.map(shownAfter)).toEqual(doubts.map(() => "milk"));
});

it("keeps a timestamp apart from its value, and explains the counter of a hybrid clock", async () => {
  const by = await begin({ replication: { conflicts: { cart: "last-write-wins" } } });
  await by.lab.call("node.clock", { node: "node-3", offset: -60_000 });
  await by.finish(await by.put(1, "1"));
  await by.finish(await by.put(3, "2"));
  expect((await shownBy(by)).replicas[2]).toMatch(/^2 @ \d\d:\d\d:\d\d\.\d+\+1$/);
  expect(
    explainedIn(await by.events())
      .at(-1)!
      .at(-1),
  ).toMatch(
    /^The new version has the later timestamp, so node-3 replaces “1” with “2”. The number after “\+” is/,
  );
});
