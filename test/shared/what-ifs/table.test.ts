/** The tables of some known what-ifs, and the checks of tables on wrong ones. */
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import type { Slide } from "../../../shared/pictures/slides/types.ts";
import type { Row } from "../../../shared/pictures/slides/what-if/comparison.ts";
import type { WhatIfDeck } from "../../../shared/pictures/slides/what-if/deck.ts";
import { whatIfSchema } from "../../../shared/scenario/schema/what-if.ts";
import { textOf } from "../../assets/scenarios.ts";
import { wordsOn } from "../pictures/slides/decks.ts";
import { tableIsDifference } from "./difference.ts";
import { lessonFiles, whatIfOn } from "./offers.ts";
import { winsIn } from "./results.ts";
import { allRows, linksOpen, slidesShowRows, textsOf } from "./slides.ts";

const shipped = (lesson: number) => textOf(lessonFiles().find((file) => Number.parseInt(file) === lesson)!);

/** It asks about its last action, which is a read of this key. */
const own = (key: string, ...actions: string[]) => `
name: One copy is enough
cluster: { nodes: [A, B], n: 2, r: 1, w: 1, replication: { hints: false, readRepair: off, antiEntropyInterval: 0 } }
rarePaths: false
steps: [${[...actions, `get: { node: B, key: ${key} }`].map((action) => `{ after: 100ms, do: { ${action} }, caption: A step. }`).join()}]
label: { read: { node: B, name: reply, op: get, key: ${key} } }
answer: The copy has arrived.
proof: { look: [read], until: read }`;

const put = (key: string, value: string) => `put: { node: A, key: ${key}, value: ${value} }`;
const lostCopy = (nth: number) => `drop: { message: REPLICATE, from: A, to: B, nth: ${nth} }`;

function checked(text: string, change: string) {
  const tried = whatIfOn(text, whatIfSchema.parse(parse(change)));
  expect([...tableIsDifference(tried), ...slidesShowRows(tried)]).toEqual([]);
  const { caption } = tried.deck.slides[0]!;
  return { ...tried, caption, lines: allRows(tried.deck).map((row) => textsOf(row).join(" | ")) };
}

const meeting = "The meeting in the great hall is on Monday at";
const staleRead = () =>
  checked(own("note", put("note", `${meeting} 9`), put("note", `${meeting} 11`)), lostCopy(2));
const lateAnswer = () =>
  checked(shipped(12), "delay: { message: READ_REPLY, from: B, to: C, nth: 1, by: 6000 }");
const leaderCrashes = () => checked(shipped(49), "crash: { node: B, at: 1064.108 }");

it("tells long values apart that differ only at their ends", () => {
  expect(staleRead().lines[0]).toMatch(/read of note.*\|.*11”.*\|.*9”/);
});

it("keeps the reads of two keys apart", () => {
  const text = own("photo", put("photo", "beach"), put("album", "holiday"), "get: { node: B, key: album }");
  const { caption, lines } = checked(text, lostCopy(1));
  expect(caption).toMatch(/photo.*nothing/);
  expect(lines).toContainEqual(expect.stringMatching(/read of album.*holiday.*the same$/));
});

it("names the failed write of the key that is read", () => {
  const text = own("cart", "note: start", put("weather", "rain"), put("cart", "milk"));
  const { caption, lines } = checked(text, "crash: { node: A, at: 150 }");
  expect(caption).toMatch(/cart.*nothing/);
  expect(lines).toContainEqual(expect.stringMatching(/write of cart.*fails/));
});

it("has a read with its quorums, and then the property", () => {
  const { lines } = lateAnswer();
  expect(lines[0]).toMatch(/client 3.*\|.*v0.*B and C \|.*v1.*A and C/);
  expect(lines[1]).toMatch(/linearizable \| no \| yes/);
});

it("has the other quorum of a repeated request", () => {
  const text = `
name: Two reads
cluster: { nodes: [A, B, C], n: 3, r: 2, w: 2 }
rarePaths: false
steps:
  - do: { rule: { do: delay, from: C, by: 20ms } }
  - { do: { get: { node: A, key: k } }, repeat: { times: 2, every: 100ms } }`;
  const { lines } = checked(text, "drop: { message: READ, from: A, to: B, nth: 2 }");
  expect(lines[0]).toMatch(/no\. 2.*A and B \|.*no\. 2.*A and C/);
});

it("has the successor of a crashed Raft leader", () => {
  const { runs, deck, lines } = leaderCrashes();
  const [node, term] = winsIn(runs.right.eventLog.all).at(-1)!.split(" ");
  expect(node).not.toBe("B");
  expect(lines.join()).toContain(`${node} (term ${term})`);
  expect(wordsOn(deck, 0).join(" ")).toContain("leader");
});

it("tells the lesson's answer before what a crashed node no longer does", () => {
  const { caption, lines } = checked(shipped(50), "crash: { node: B, at: 170.407 }");
  expect(caption).toMatch(/milk.*chosen.*A and C/);
  expect(lines).toContain("B outputs | “milk” | nothing");
});

it("does not blame the change for what any longer run would bring", () => {
  const { caption, comparison, deck } = checked(
    shipped(28),
    "delay: { message: COMMIT, from: A, to: B, nth: 2, by: 6000 }",
  );
  const leaders = comparison.rows.find(({ topic }) => topic.about.kind === "leaders")!;
  expect([leaders.difference, leaders.right.value]).toMatchObject(["staging", { isLedInEnd: false }]);
  expect(caption).toMatch(/^The same answer/);
  expect(wordsOn(deck, 0).join(" ")).toContain("That alone changes “the leader”");
});

const withRows = (tried: WhatIfDeck, change: (row: Row) => Row | Row[]) => ({
  ...tried,
  comparison: { ...tried.comparison, rows: tried.comparison.rows.flatMap(change) },
});
const withSlide = (tried: WhatIfDeck, change: Partial<Slide>) => ({
  ...tried,
  deck: { ...tried.deck, slides: [{ ...tried.deck.slides[0]!, ...change }] },
});

describe("the checks find", () => {
  it("a wrong quorum, and equal results that are said to differ", () => {
    const tried = lateAnswer();
    const found = (change: (row: Row) => Row) => tableIsDifference(withRows(tried, change)).join();
    expect(found((row) => ({ ...row, right: { ...row.right, quorum: row.left.quorum } }))).toContain(
      "wrong quorum",
    );
    expect(found((row) => ({ ...row, difference: "value" }))).toContain("wrong difference");
  });

  it("cut values, a wrong headline, a silence about the lesson and a broken link", () => {
    const tried = staleRead();
    const { links } = tried.deck.slides[0]!;
    const cut = withRows(tried, (row) => ({ ...row, topic: { ...row.topic, cell: () => meeting } }));
    expect(slidesShowRows(cut).join()).toContain("cells look the same");
    expect(slidesShowRows(withSlide(tried, { caption: "The same outcome." }))).toHaveLength(2);
    expect(slidesShowRows(withSlide(tried, { instead: null }))).toHaveLength(1);
    const empty = { text: "Nothing", deck: () => ({ ...tried.deck, slides: [] }) };
    expect(linksOpen(withSlide(tried, { links: [...links!, empty] }))).toHaveLength(1);
  });
});

it("draws the label of each node that brings the result about, also where the lesson hides it", () => {
  const { deck } = checked(shipped(36), "crash: { node: B, at: 31.286 }");
  expect(wordsOn(deck, 0).filter((text) => text === "accepted eggs")).toHaveLength(2);
});

it("the read and the write of an append are one row", () => {
  const text = `
name: An append
cluster: { nodes: [A, B, C], replication: { consistency: strong } }
rarePaths: false
steps: [{ after: 1s, do: { append: { node: B, keys: [cart], value: tea } }, caption: A step. }]`;
  const { rows } = whatIfOn(text, whatIfSchema.parse({ crash: { node: "C", at: 1_000 } })).comparison;
  const requests = rows.filter(({ topic }) => topic.about.kind === "request");
  expect(requests.map(({ topic }) => topic.name)).toEqual(['“append "tea" to cart at B”']);
});
