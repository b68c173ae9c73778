import { beforeAll, expect, it } from "vitest";
import { asKey } from "../../../../shared/ids.ts";
import { noSubject } from "../../../../shared/trace/search/subject.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { historyOf } from "../picture.ts";
import { type Given, judge } from "./rules.ts";
import { see } from "./see.ts";
import { Truth } from "./truth.ts";
import type { Drawing, Seen, SeenDiff } from "./types.ts";

const key = asKey("customer/4711/shipping-address");
let given: Given;
let seen: Seen;

beforeAll(async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  await lab.call("data.put", { node: "node-1", key, value: "locked", consistency: "strong" });
  await lab.call("data.put", { node: "node-1", key, value: "reserved for passenger number 1", w: 3 });
  await lab.call("node.kill", { node: "node-3" });
  await lab.call("data.put", { node: "node-1", key, value: "reserved for passenger number 2" });
  const events = lab.recorded();
  given = { events, truth: new Truth(events), subject: { ...noSubject, key }, at: events.at(-1)!.at };
  seen = see(historyOf(given), given.subject, given.at);
});

it("long values differ, and a strong key is apart from the eventual key of its name", () => {
  expect(judge(seen, given)).toEqual([]);
  const subject = { ...given.subject, isStrong: true };
  const strong = see(historyOf(given), subject, given.at);
  expect(judge(strong, { ...given, subject })).toEqual([]);
  expect(new Set(strong.holdings.flatMap(({ values }) => values))).toEqual(new Set(["locked"]));
  expect(strong.marks).toHaveLength(3);
});

const diff = (change: Partial<SeenDiff>) => ({ diff: { ...seen.diff!, ...change } });
const drawn = (change: (drawing: Drawing) => Partial<Drawing>) => ({
  drawings: seen.drawings.map((drawing) => ({ ...drawing, ...change(drawing) })),
});

it.each<[string, () => Partial<Seen>]>([
  ["key", () => ({ keys: { ring: "cart" } })],
  ["owner", () => ({ owners: { ring: ["node-1"] } })],
  ["leader", () => ({ leaders: { map: "node-3" } })],
  ["value", () => ({ holdings: [{ ...seen.holdings[0]!, values: ["locked"] }] })],
  ["hint", () => ({ standIns: ["node-2"] })],
  ["entry", () => ({ marks: ["node-1 3"] })],
  ["pair", () => diff({ pair: ["node-1", "node-2"] })],
  ["offered keys", () => diff({ offered: ["cart"] })],
  ["sentence", () => diff({ sentences: ["1 of 2 shared keys differs."] })],
  ["share", () => ({ change: { node: "node-3", sentence: "All other keys stay where they are." } })],
  ["dropped", () => drawn(() => ({ said: [] }))],
  [
    "covered",
    () => drawn(({ labels, discs }) => ({ labels: labels.map((each) => ({ ...each, ...discs[0] })) })),
  ],
  ["alike", () => drawn(({ values }) => ({ values: values.map(({ whole }) => ({ whole, text: "res…" })) }))],
])("finds a false picture by the rule “%s”", (rule, falsify) => {
  expect(judge({ ...seen, ...falsify() }, given).map((finding) => finding.split(":")[0])).toContain(rule);
});
