/** The waits in a terminal: each format of `lightcone export`, and the other commands that read a recording. */
import { execFileSync } from "node:child_process";
import { createHash, hash } from "node:crypto";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import Database from "better-sqlite3";
import { disposable } from "../../../main/files/with-file.ts";
import { allFormats } from "../../../shared/formats/export/formats.ts";
import { inScratchFolder } from "../command-cost.ts";
import type { Setting } from "./meter.ts";
import { keptRecording } from "./recording.ts";

/** Diagrams and registers hold only a part. */
const moment = ["--from", "1s", "--to", "1.1s"];
const parts: Readonly<Record<string, readonly string[]>> = {
  knossos: ["--key", "k1"],
  ...Object.fromEntries(["mermaid", "plantuml", "tikz", "svg", "png"].map((format) => [format, moment])),
};

const digest = (content: string | Buffer): string => hash("sha256", content).slice(0, 12);

/** Of a web page it takes the events, of a recording its rows, and of a PDF all but its date. */
function contentOf(path: string): string {
  if (path.endsWith(".lightcone")) {
    using db = disposable(new Database(path, { readonly: true }));
    const rows = createHash("sha256");
    for (const row of db.prepare("SELECT * FROM events ORDER BY id").raw().iterate())
      rows.update(JSON.stringify(row));
    return digest(rows.digest());
  }
  const bytes = readFileSync(path);
  if (path.endsWith(".pdf"))
    return digest(bytes.toString("latin1").replaceAll(/^(\(D:\d+Z\)|\/ID .*)$/gm, ""));
  if (!path.endsWith(".html")) return digest(bytes);
  const blocks = bytes.toString("latin1").matchAll(/<script type="[^"]*events[^"]*">([^<]*)</g);
  return digest(
    blocks.reduce((before, [, packed]) => before + digest(gunzipSync(Buffer.from(packed!, "base64"))), ""),
  );
}

/** `output` is the file that the command writes, if it does not print its result. */
async function run(
  { entry, events, wants, time }: Setting,
  name: string,
  [command, ...flags]: readonly string[],
  output?: string,
): Promise<void> {
  if (!wants(name)) return;
  const args = [entry, command!, keptRecording(events), ...flags];
  let printed = "";
  await time(
    name,
    async () =>
      (printed = execFileSync(process.execPath, args, {
        encoding: "utf8",
        maxBuffer: 2 ** 28,
        stdio: "pipe",
      })),
    () => (output === undefined ? digest(printed) : contentOf(output)),
  );
  if (output !== undefined) rmSync(output);
}

export function commandWaits(setting: Setting): Promise<void> {
  return inScratchFolder(async (folder) => {
    for (const [format, { extension }] of Object.entries(allFormats)) {
      // Only a live session can be saved as a scenario.
      if (format === "scenario") continue;
      const output = join(folder, `export.${extension}`);
      await run(
        setting,
        `export-${format}`,
        ["export", ...(parts[format] ?? []), "--output", output],
        output,
      );
    }
    await run(setting, "command-outline", ["export", "--outline"]);
    await run(setting, "command-why", ["why"]);
  });
}
