import { describe, expect, it } from "vitest";
import { detailOf } from "../../../../../shared/events/typed.ts";
import type { Figure } from "../../../../../shared/pictures/slides/types.ts";
import { textOf } from "../../../../assets/scenarios.ts";
import { lessonOf, measure } from "../../../pictures/slides/decks.ts";
import { edited, figureOn, idOf, layoutFaults, shapesOf, textsOf } from "./pictures.ts";

const file = "15-merkle-anti-entropy.yaml";
const { deck, eventLog } = lessonOf(textOf(file));

const differingIn = (figure: Figure) => shapesOf(figure).filter(({ fill }) => fill === "danger-soft");

/** The upper and the lower line of each box. */
function hashesIn(figure: Figure, width = 1024): string[] {
  const shapes = figure.draw({ width, height: 600, measure }, null).layers.flat();
  const lines = shapes.flatMap((shape) => (shape.kind === "text" && shape.font.isMono ? shape.text : []));
  return lines.flatMap((line, index) => (index % 2 === 0 ? `${line} ${lines[index + 1]}` : []));
}

describe("the figure of a Merkle tree", () => {
  it("shows no difference before there is one", () => {
    const scene = figureOn(deck, "scene");
    expect(textsOf(scene)).toContain("1,000 keys each on A and B");
    expect(textsOf(scene)).not.toContain("cart:ada");
    expect(differingIn(scene)).toEqual([]);
  });

  it("goes down only as far as the messages have come", () => {
    const reds = [0, 1, 2, 3, 4].map((later) => differingIn(figureOn(deck, "step", later)).length);
    expect(reds).toEqual([0, 1, 2, 3, 4]);
  });

  it("leads from each branch on the way to the message that asked about it", () => {
    const asked = differingIn(figureOn(deck, "answer")).map((mark) => eventLog.event(idOf(mark))!);
    expect(
      asked.map(({ name, detail }) => `${name} ${JSON.stringify(detail!["level"] ?? "keys")}`).sort(),
    ).toEqual(["COMPARE 0", "COMPARE 2", "COMPARE 3", 'COMPARE_KEYS "keys"']);
  });

  it("shows both nodes' hashes as the messages carried them", () => {
    const sent = eventLog.all.filter(({ type, name }) => type === "send" && name.startsWith("COMPARE"));
    // The second request repeats the root, and the last one the key.
    const carried = [0, 4, 6, 8].flatMap((index) => {
      const asked = detailOf(sent[index], "COMPARE").asked ?? detailOf(sent[index], "COMPARE_KEYS").keys!;
      const { differ } = detailOf(sent[index + 1], "COMPARED", "COMPARED_KEYS");
      return Object.entries(asked).map(([name, hash]) =>
        [hash, [differ![name] ?? hash].flat().at(-1)!].map((each) => each.slice(0, 4) || "–").join(" "),
      );
    });
    expect(carried).toHaveLength(37);
    expect(hashesIn(figureOn(deck, "answer")).sort()).toEqual(carried.sort());
  });

  it("shows no hash before a message has carried it", () => {
    expect(hashesIn(figureOn(deck, "step"))).toEqual([]);
    expect(hashesIn(figureOn(deck, "step", 3)).filter((box) => box.endsWith(" ?"))).toHaveLength(4);
  });

  it("keeps the hashes that differ on half a slide, and shows equal roots", () => {
    const [none, three] = [0, 1].map((later) => hashesIn(figureOn(deck, "change", later, 1), 512));
    const equal = /^(\w{4}) \1$/;
    expect(none).toEqual([expect.stringMatching(equal)]);
    expect(three!.filter((box) => !equal.test(box))).toHaveLength(1 + 3 * 3);
  });

  it("shows the key with both values", () => {
    const answer = figureOn(deck, "answer");
    expect(textsOf(answer)).toEqual(
      expect.arrayContaining([
        "15 of 16 equal, so not opened",
        "cart:ada is sent to B",
        "A: milk",
        "B: bread",
      ]),
    );
    expect(answer.description).toContain("Key cart:ada: milk on A, bread on B, now repaired.");
  });

  it("adds up the hashes that are drawn, and names the rest of the recorded number", () => {
    expect(eventLog.all.find(({ name }) => name === "exchange-ended")!.detail!["hashes"]).toBe(37 + 2);
    expect(textsOf(figureOn(deck, "answer"))).toEqual(
      expect.arrayContaining(["37 hashes compared", "1 + 16 + 16 + 4", "2 of them twice"]),
    );
    expect(figureOn(deck, "change", 1, 1).description).toContain(
      "80 hashes, 1 + 16 + 48 + 15, 4 of them twice",
    );
  });

  it("opens nothing below equal roots, and one way for each key that differs", () => {
    const [none, three] = [0, 1].map((later) => figureOn(deck, "change", later, 1));
    expect(differingIn(none!)).toEqual([]);
    expect(textsOf(none!)).toContain("1 hash compared");
    expect(differingIn(three!)).toHaveLength(1 + 3 * 3);
  });

  it("says so when the run has no such comparison", () => {
    const other = edited(file, ["keys: 999", "keys: 9"], ["merkle: {}", "merkle: { nth: 2 }"]);
    expect(textsOf(figureOn(other.deck, "scene"))).toEqual(["No two nodes compare their trees in this run."]);
  });

  it("fits every canvas, also with several ranges", () => {
    expect(layoutFaults(deck)).toEqual([]);
    const edits = [
      ["[A, B]", "[A, B, C, D]"],
      ["n: 2", "n: 3"],
      ["keys: 999", "keys: 200"],
      ["with: B }", "with: C }"],
      ["to: B }", "to: C }"],
    ] as const;
    const ranges = edited(file, ...edits).deck;
    expect(figureOn(ranges, "answer").description).toContain("Level 1: 1 of 2 equal");
    expect(layoutFaults(ranges)).toEqual([]);
  });
});
