import { expect, it } from "vitest";
import { logCopyOf } from "../../../renderer/storage/log-copy.ts";
import { linesOf } from "../../../renderer/storage/lines.ts";
import { detailsLengthMax } from "../../../shared/contract/added-slides.ts";
import { drawFrom } from "../../../shared/draw.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { figureOf, flawsOf, wordsOf } from "../../shared/pictures/slides/added/views.ts";
import { recordOf, segmentOf, storageOf, withSnapshot } from "./sample.ts";

const texts = [
  "milk",
  '"\\'.repeat(5_000),
  "\u0001\n".repeat(5_000),
  "W".repeat(5_000),
  "\ud800".repeat(500),
];

it("a slide keeps the chosen record, the snapshot and the clock, and counts the rest, whatever the log holds", () => {
  for (let seed = 0; seed < 10; seed++) {
    const [draw, text] = [drawFrom(seed), texts[seed % texts.length]!];
    const last = draw.one([140, 1_234_567]);
    const clock = Object.fromEntries(
      Array.from({ length: draw.one([3, 9, 40]) }, (_, index) => [`node-${index + 1}`, last * 7 + index]),
    );
    const damage = Array.from({ length: seed % 5 }, () => ({
      kind: "torn-tail",
      message: text,
      file: "",
      offset: 0,
      length: 1,
    }));
    const stored = withSnapshot(storageOf([segmentOf(1, 1, last, 100)], { damage: damage as never }), 20);
    const view = { ...stored, clock: { ...stored.clock, value: clock } };
    const page = Array.from({ length: 100 }, (_, index) =>
      recordOf(last - 99 + index, {
        clock,
        meaning: { kind: "data", key: `key${index}`, scope: "", source: text, values: [{ text }] } as never,
      }),
    );
    const chosen = draw.one(page);
    const lines = linesOf(view, page, chosen, new Map());
    const details = logCopyOf({
      view,
      lines,
      chosen,
      eventLog: new EventLog(),
      replayed: null,
      keyCount: null,
      focus: lines.findIndex((line) => line.kind === "record" && line.record === chosen),
      isReplayed: () => false,
      followed: { row: null, toneOf: () => null },
    });
    expect(JSON.stringify(details).length).toBeLessThan(detailsLengthMax);
    const figure = figureOf(new EventLog(), { view: "log", at: 0, details });
    for (const words of wordsOf(figure)) {
      expect(words).toContain("1–20 Snapshot");
      expect(words).toContain(`${chosen.position} key${page.indexOf(chosen)} =`);
      expect(words).toContain(`now ${last * 7}`);
      const left = last - words.match(/key\d+ =/g)!.length;
      expect(words).toContain(
        `${left.toLocaleString("en")} of ${last.toLocaleString("en")} records not shown`,
      );
    }
    expect(flawsOf(figure)).toEqual([]);
  }
});
