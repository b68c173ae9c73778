/** The figure of who reaches whom, on the runs of the lessons. */
import { expect, it } from "vitest";
import { linksOf } from "../../../../../shared/kinds/store/slides/links.ts";
import { layoutFaults, lesson, shapesOf, shotOf, textsOf } from "./raft/shots.ts";

const [bridge, leaves, star] = ["30-bridge", "31-two-leaves", "32-star"];

const sentencesOf = (...given: Parameters<typeof linksOf>) => linksOf(...given).description.split(". ");

it("has the links that work, how far the leader reaches, and a client that waits", () => {
  expect(sentencesOf({}, shotOf(bridge, "write"))).toEqual([
    "The links that work: A and B, B and C, B and D, C and D",
    "A: leader, term 1, reaches 1 other",
    "E: cut off",
    "The leader: A, term 1",
    "The client: write at C: waiting",
  ]);
});

it("has the leaders in turn with the time without one, and the client's outcome", () => {
  expect(sentencesOf({}, shotOf(star, "steps down"))).toContain("The leader: A, term 1; no leader");
  expect(sentencesOf({}, shotOf(star)).slice(-2)).toEqual([
    "The leaders: A, term 1; no leader; hub, term 2",
    expect.stringMatching(/^The client: write at hub: ok after \d+ ms$/),
  ]);
  expect(sentencesOf({}, shotOf(leaves)).at(-1)).toBe("The client: 6 writes at C: ok");
});

it("shows a write that fails while the old leader stays", () => {
  const [, changed] = lesson(star).deck.slides.at(-1)!.panels();
  expect(changed!.figure.description).toContain(
    "The leader: A, term 1. The client: write at hub: timed out after 5 s",
  );
});

it("has no links to a node that is down", () => {
  const [links, ...roles] = sentencesOf({}, shotOf("24-several-nodes-keep-the-data", "death"));
  expect([links, roles[0]]).toEqual(["The links that work: B and C", "A: down"]);
});

it("draws an arrow for each vote, which leads to the voter's event", () => {
  const shot = shotOf(star, "elected");
  const heads = shapesOf(linksOf({ votes: true }, shot)).filter(
    (shape) => shape.kind === "path" && shape.isClosed,
  );
  const events = heads.flatMap(({ target }) =>
    target?.kind === "event" ? shot.eventLog.event(target.id)! : [],
  );
  expect(events.map(({ node }) => node)).toEqual(["A", "B", "C", "D"]);
  for (const { detail } of events) expect(detail?.["vote"]).toMatch(/^hub\//);
});

const heightsWith = (places: Record<string, [number, number]>) =>
  textsOf(linksOf({ places }, shotOf(bridge))).flatMap(({ text, at }) =>
    text.length === 1 ? Math.round(at[1]) : [],
  );

it("puts the nodes at their places, and on a circle when a place is missing", () => {
  const inRow: Record<string, [number, number]> = { A: [0, 0], B: [1, 0], C: [2, 0], D: [3, 0] };
  expect(new Set(heightsWith({ ...inRow, E: [4, 0] })).size).toBe(1);
  expect(new Set(heightsWith(inRow)).size).toBe(3);
});

it.each([bridge, leaves, star])("of %s fits every size", (name) => {
  expect(layoutFaults(name)).toEqual([]);
});
