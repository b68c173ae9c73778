/** A sketch in a file becomes a session, however it was saved. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { SessionFile } from "../../../main/sessions/file.ts";
import { asSessionFiles, readImport } from "../../../main/transfer/import.ts";
import { sketchEvents } from "../../../shared/pictures/sketch/events.ts";
import { crossing, sketchOf } from "../../shared/pictures/sketch/sketches.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-sketch-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const report = async () => {};

async function imported(name: string, content: string | Buffer) {
  const folder = mkdtempSync(join(dir, "import-"));
  writeFileSync(join(folder, name), content);
  const found = await readImport({ paths: [join(folder, name)], version: "test", report });
  const session = SessionFile.open((await asSessionFiles(found, folder, report))[0]!, true);
  try {
    return { meta: session.meta, source: session.source, events: session.page(0, 1_000) };
  } finally {
    session.close();
  }
}

describe("the import of a sketch", () => {
  const windows = `\uFEFF${crossing.replaceAll("\n", "\r\n")}`;

  it.each([
    ["a.sketch", Buffer.from(crossing)],
    ["notepad.sketch.txt", Buffer.from(windows)],
    ["POWERSHELL.SKETCH", Buffer.from(windows, "utf16le")],
  ])("gives the events of %s the ids that its slides use, and keeps its text", async (name, bytes) => {
    const { meta, source, events } = await imported(name, bytes);
    expect(events).toEqual(sketchEvents(sketchOf(crossing)).events);
    expect([meta.name, source?.kind, sketchOf(source!.text)]).toEqual([
      "Crossing messages",
      "sketch",
      sketchOf(crossing),
    ]);
  });

  it("knows Mermaid by its content, and keeps warnings as the note", async () => {
    const { meta } = await imported("notes.md", "```mermaid\nsequenceDiagram\nloop\nA->>B: hi\nend\n```\n");
    expect(meta.note).toContain('notes.md, line 3: "loop" has no meaning here.');
  });

  it.each([
    [
      "... m\nP -> Q: m\nwhat",
      'bad.sketch, line 1: The message "m" cannot arrive before it is sent in line 2. Move this line below that one. The next mistake is in line 3.',
    ],
    ["P: a\n".repeat(10_000), "bad.sketch, line 401: A sketch can have 400 events"],
    ["title: Empty\n", "bad.sketch has no event."],
    [Buffer.from("P: a\nQ: Zoë", "latin1"), "is not UTF-8 text"],
  ])("is refused with a sentence (%#)", async (content, sentence) => {
    await expect(imported("bad.sketch", content)).rejects.toThrow(sentence);
  });
});
