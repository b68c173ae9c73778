/** The part of a recording that its slides show draws each of them unchanged, and has nothing else of the clients' data. */
import { describe, expect, it } from "vitest";
import { type AddedSlide, addedSlideSchema } from "../../../../shared/contract/added-slides.ts";
import { partOfSlides } from "../../../../shared/formats/export/slides-part.ts";
import { panelsOfAdded } from "../../../../shared/pictures/slides/added/deck.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { measure } from "../../improvised/labels/measure.ts";
import { improvise } from "../../improvised/session.ts";
import { merkleAt, raftAt, ringAt } from "../../kinds/store/slides/added/captured.ts";
import { suggestedSlides } from "../../pictures/slides/added/suggested.ts";
import { SimulatedLab } from "../../simulation/lab.ts";
import { lesson } from "./sessions.ts";

/** On another canvas than the one on which the export compares. */
const pictureOf = (eventLog: EventLog, slide: AddedSlide) =>
  panelsOfAdded(eventLog, slide).map(({ figure }) => {
    const shapes = figure.draw({ width: 1024, height: 600, measure }, null).layers.flat();
    return [figure.description, shapes.map((shape) => ({ ...shape, target: undefined }))];
  });

/** Returns all that the page would hold. */
async function expectSame(whole: EventLog, slides: readonly AddedSlide[]): Promise<string> {
  const part = await partOfSlides(whole, slides, true, () => Promise.resolve());
  const eventLog = EventLog.of(part.events.map((event, index) => ({ ...event, id: index + 1 })));
  for (const [index, slide] of slides.entries())
    expect(pictureOf(eventLog, addedSlideSchema.parse(part.slides[index])), slide.caption).toEqual(
      pictureOf(whole, slide),
    );
  return JSON.stringify([part.events, part.slides]);
}

const suggested = (eventLog: EventLog): AddedSlide[] =>
  suggestedSlides(eventLog, outlineOf(eventLog), []).map((slide, index) => ({ ...slide, id: String(index) }));

const named = (text: string) => new Set(text.match(/[A-Z]+VALUE[\w-]*/g));

const marksIn = (text: string): string[] => [...new Set(text.match(/[A-Z]+(?:KEY|VALUE)/g))].sort();

describe("a slide of one key", () => {
  const lab = SimulatedLab.ready(3, { seed: 1, buggify: false });
  function write(key: string, value: string, isStrong = false): void {
    lab.call("node-1", { op: "put", key, value, ...(isStrong && { consistency: "strong" }) });
    lab.run(300);
  }
  let made: { whole: EventLog; at: number; from: number } | undefined;
  function session() {
    if (made !== undefined) return made;
    for (let count = 0; count < 60; count++) write(`OTHERKEY-${count}`, `OTHERVALUE-${count}`);
    write("STRONGKEY", "STRONGVALUE", true);
    for (const value of ["EARLIERVALUE", "bread"]) write("cart", value);
    const from = lab.events.at(-1)!.at;
    write("OTHERKEY-0", "OTHERVALUE-during");
    write("cart", "milk");
    write("lock", "held", true);
    const { at } = lab.events.at(-1)!;
    lab.run(10);
    write("cart", "LATERVALUE");
    const whole = EventLog.of(lab.events.map((event, index) => ({ ...event, id: index + 1 })));
    return (made = { whole, at, from });
  }
  const ofKey = (view: string, key: string): AddedSlide => {
    const { at, from } = session();
    return {
      id: view,
      caption: view,
      view,
      at,
      span: { from, to: at },
      subject: { key, isStrong: key === "lock" },
      clocks: "versions",
    };
  };

  it("is searched for what the whole recording has", () => {
    expect(marksIn(JSON.stringify(session().whole.all))).toEqual([
      "EARLIERVALUE",
      "LATERVALUE",
      "OTHERKEY",
      "OTHERVALUE",
      "STRONGKEY",
      "STRONGVALUE",
    ]);
  });

  it.each([
    ["timeline", "cart", "milk"],
    ["timeline", "lock", "held"],
    ["cluster", "cart", "milk"],
  ])("in the %s has %s, and no other key or time", async (view, key, value) => {
    const page = await expectSame(session().whole, [ofKey(view, key)]);
    expect(page).toContain(value);
    expect(marksIn(page)).toEqual([]);
  });

  it("on the ring has the positions of the other keys, and not their names", async () => {
    const { whole, at } = session();
    const slides = [
      {},
      { key: "cart" },
      { preview: { kind: "join", node: "node-4", isPreview: true } },
    ] as const;
    expect(
      marksIn(
        await expectSame(
          whole,
          slides.map((wish) => ringAt(whole, at, wish as never).slide),
        ),
      ),
    ).toEqual([]);
  });

  it("of the Raft logs has the values in its cells only if it shows them", async () => {
    const { whole, at } = session();
    expect(marksIn(await expectSame(whole, [raftAt(whole, at, "lock")]))).toEqual([]);
    expect(marksIn(await expectSame(whole, [raftAt(whole, at, "lock", true)]))).toEqual(["STRONGVALUE"]);
  });

  it("of the Merkle diff has the hashes of all keys, and the values only of its own", async () => {
    const { whole, at } = session();
    const { slide } = merkleAt(whole, at);
    const drawn = JSON.stringify(pictureOf(whole, slide));
    expect(drawn).toMatch(/open: [\da-f]{4} = [\da-f]{4}/);
    const page = await expectSame(whole, [slide]);
    expect(named(page).difference(named(drawn))).toEqual(new Set());
  });
});

it.each([1, 2, 3, 4, 5, 6])(
  "the suggested slides of improvised session %i have only the values of their keys",
  async (seed) => {
    const whole = EventLog.of((await improvise(seed)).events);
    const slides = suggested(whole);
    await expectSame(whole, slides);
    for (const slide of slides) {
      const page = await expectSame(whole, [slide]);
      const drawn = JSON.stringify([slide, pictureOf(whole, slide)]);
      for (const { key, name, detail, at } of whole.all) {
        const value = name === "request" ? detail?.["value"] : undefined;
        if (
          typeof value !== "string" ||
          (at <= slide.at && drawn.includes(key!.slice(0, 12))) ||
          drawn.includes(value)
        )
          continue;
        expect(page, slide.caption).not.toContain(JSON.stringify(value));
      }
    }
  },
);

it.each(["07-siblings-and-their-repair", "12-quorum-not-linearizable", "48-raft-election"])(
  "the suggested slides of %s stay the same",
  async (name) => {
    const { eventLog } = lesson(name);
    expect(suggested(eventLog).length).toBeGreaterThan(0);
    await expectSame(eventLog, suggested(eventLog));
  },
);
