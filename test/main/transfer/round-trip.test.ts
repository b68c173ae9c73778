/** Each format that can be both exported and imported, through real files. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { diagramClockOf } from "../../../shared/trace/diagram/clocks.ts";
import { writeRecording } from "../../../main/transfer/recording.ts";
import type { ExportFormatName, SessionPart } from "../../../shared/contract/transfer.ts";
import { blockTypes } from "../../../shared/formats/html-page/blocks.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { faultsAt } from "../../../shared/trace/faults/in-force.ts";
import { lowerBound } from "../../../shared/trace/event-log.ts";
import { recorded } from "../../shared/trace/events.ts";
import { exportFile, importFile, markup, report, stormRecording } from "./recordings.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-round-trip-"));
const fresh = () => mkdtempSync(join(dir, "case-"));
const source = join(dir, "storm.lightcone");
const recording = stormRecording();
const original = recorded(recording.events);
beforeAll(() => writeRecording(source, recording, report));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const exported = (format: ExportFormatName, part: SessionPart = {}) =>
  exportFile(source, join(fresh(), "out"), { format, part });
const thereAndBack = async (format: ExportFormatName, part?: SessionPart) =>
  importFile(await exported(format, part), fresh());

/** For each kept event of each lane: how many kept events of each lane happened before it. That is the whole order. */
function orderOf(
  { eventLog, causality }: typeof original,
  isKept: (event: RecordedEvent) => boolean,
): number[][][] {
  const lanes = original.eventLog.lanes.map((node) =>
    eventLog.lane(node).filter((event) => event.clock !== null && isKept(event)),
  );
  return lanes.map((own) =>
    own.map(({ id }) =>
      lanes.map((lane) => lowerBound(lane, (other) => causality.relation(other.id, id) === "before")),
    ),
  );
}

it.each(["session", "html", "jsonl", "otel", "shiviz"] as const)(
  "%s keeps the causal order",
  async (format) => {
    const back = await thereAndBack(format);
    const order = orderOf(original, () => true);
    expect(order.flat().length).toBeGreaterThan(300);
    expect(orderOf(recorded(back.events), () => true)).toEqual(order);
    if (format === "shiviz") return;
    expect(back.events).toEqual(original.eventLog.all);
    expect(back.meta.note).toBeUndefined();
  },
);

it("a part in ShiViz keeps the causes that lead through events outside of it", async () => {
  const back = await thereAndBack("shiviz", { filter: "kind:put" });
  expect(orderOf(recorded(back.events), () => true)).toEqual(orderOf(original, ({ op }) => op === "put"));
});

it.each(["session", "html"] as const)(
  "a part in %s keeps its name, its notes and the faults",
  async (format) => {
    const [note] = recording.annotations.notes;
    const noted = original.eventLog.event(note!.event!)!;
    const { events, annotations, meta } = await thereAndBack(format, { request: noted.request });
    const again = events[annotations.notes[0]!.event! - 1]!;
    const diagramClock = diagramClockOf(original.eventLog, noted);
    expect({ ...again, id: noted.id }).toEqual({ ...noted, detail: { ...noted.detail, diagramClock } });
    expect(annotations.notes[0]!.text).toBe(note!.text);
    expect(meta).toMatchObject({
      name: markup,
      note: expect.stringContaining(`It holds only ${events.length} of`),
    });
    expect(faultsAt(original.eventLog, noted)).not.toEqual([]);
    expect(faultsAt(recorded(events).eventLog, again)).toEqual(faultsAt(original.eventLog, noted));
  },
);

const block = (type: string, bytes: Buffer) => `<script type="${type}">${bytes.toString("base64")}</script>`;

const importText = (text: string) => {
  const path = join(fresh(), "page.html");
  writeFileSync(path, text);
  return importFile(path, fresh());
};

describe("a page", () => {
  /** The data of a page in format 1, without its viewer. */
  const old = readFileSync(join(import.meta.dirname, "old", "page-1.txt"), "utf8");

  it("of format 1 opens whole", async () => {
    const { events, annotations } = await importText(old);
    expect(events).toEqual(
      JSON.parse(readFileSync(join(import.meta.dirname, "old", "page-1.events.txt"), "utf8")),
    );
    expect(annotations.notes).toMatchObject([{ text: "Here" }]);
  });

  it("keeps its beginning when a block unpacks to gigabytes", async () => {
    const endless = Buffer.concat(Array.from<Buffer>({ length: 4_000 }).fill(gzipSync(" ".repeat(2 ** 20))));
    const { events, meta } = await importText(old + block(blockTypes.events, endless));
    expect(events).toEqual((await importText(old)).events);
    expect(meta.note).toMatch(
      /page\.html, line \d+, column 1: the events from here on are damaged or too large/,
    );
  });

  it.each([
    [
      "of a newer version",
      `<html>${block(blockTypes.about, gzipSync('{"version":2}'))}`,
      "newer Lightcone (format 2",
    ],
    ["of somebody else", "<html><p>Hello", "is not a page that Lightcone exported"],
  ])("%s is refused", (_, text, message) => expect(importText(text)).rejects.toThrow(message));
});
