/** The stories and the exported diagrams of one improvised class. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { exported, sessionOf } from "../../formats/export/sessions.ts";
import { lessonOf } from "../../pictures/slides/decks.ts";
import { storyOfKeys } from "../../pictures/story/draw-story.ts";

const { eventLog, record } = lessonOf(readFileSync(new URL("class.yaml", import.meta.url), "utf8"));

describe("the story", () => {
  const cart = storyOfKeys(eventLog, ["cart"], { isStrong: false });

  it("tells how the only copy of an acknowledged write was lost", () => {
    expect(cart.bars[1]).toMatchObject({ text: "write milk: ok", quorum: "1 of 3 acknowledged" });
    expect(cart.faults.find(({ kind }) => kind === "act")).toMatchObject({
      text: "disk wiped",
      note: "the only replica is gone",
    });
  });

  it("lets a deeper cut begin where the first one ends", () => {
    const [first, second] = cart.faults.filter(({ kind }) => kind === "partition");
    expect([first, second]).toMatchObject([{ isHealed: false, to: second!.from }, { isHealed: true }]);
  });

  it("keeps a strong key apart from the eventual key of its name", () => {
    const [strong, eventual] = [true, false].map((isStrong) => storyOfKeys(eventLog, ["lock"], { isStrong }));
    expect(strong!.bars.map(({ quorum }) => quorum)).toEqual(["committed", "committed"]);
    expect(strong!.bands).not.toEqual([]);
    expect(eventual).toMatchObject({ bars: [{ text: "eventual read: nothing" }], bands: [] });
  });
});

it.each(["mermaid", "tikz"] as const)("%s has the wipe, one heal, and no false count", (format) => {
  const text = exported(format, sessionOf(record.events));
  expect(text).toMatch(/wiped/);
  expect(text).toContain("restarted empty");
  expect(text.match(/healed/g)).toHaveLength(1);
  expect(text).toContain("eventual read lock: nothing");
  expect(text).not.toContain("of 5 acknowledged");
});
