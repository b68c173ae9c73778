/** The waits in a terminal: each format of `lightcone export`, and the other commands that read a recording. */
import { spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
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
    const rows = db.prepare("SELECT * FROM events ORDER BY id").raw().iterate();
    return rows.reduce<string>((before, row) => digest(before + JSON.stringify(row)), "");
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

export function commandWaits({ entry, events, wants, time }: Setting): Promise<void> {
  return inScratchFolder(async (folder) => {
    const run = async (name: string, command: string, flags: readonly string[], output?: string) => {
      if (!wants(name)) return;
      const args = [entry, command, keptRecording(events), ...flags];
      let [printed, complaint] = ["", ""];
      await time(
        name,
        async () => {
          const options = { encoding: "utf8", maxBuffer: 2 ** 28 } as const;
          ({ stdout: printed, stderr: complaint } = spawnSync(process.execPath, args, options));
        },
        () => {
          if (output !== undefined && existsSync(output)) return contentOf(output);
          return printed === "" ? `failed: ${complaint.slice(0, 100)}` : digest(printed);
        },
      );
      if (output !== undefined) rmSync(output, { force: true });
    };
    for (const [format, { extension }] of Object.entries(allFormats)) {
      const output = join(folder, `export.${extension}`);
      await run(`export-${format}`, "export", [...(parts[format] ?? []), "--output", output], output);
    }
    await run("command-outline", "export", ["--outline"]);
    await run("command-why", "why", []);
  });
}
