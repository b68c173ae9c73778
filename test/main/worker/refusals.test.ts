/**
 * Every mistake that a person can make in a node's flags and in a cluster file, with the exact sentence that follows.
 * `UPDATE=1` rewrites what is said: read it as one who sees it for the first time.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { withClusterFile } from "../../../main/kinds/store/worker/cluster-file.ts";
import { OptionsError } from "../../../main/worker/options.ts";
import { parseStoreOptions } from "../../../main/kinds/store/worker/options.ts";

const least = { nodeId: "node-1", dataDir: "somewhere", port: 0 };

function said(options: () => unknown): string {
  try {
    options();
    return "ok";
  } catch (error) {
    if (!(error instanceof OptionsError)) throw error;
    return error.message;
  }
}

function expectTranscript(name: string, answer: (written: string) => string): void {
  const path = join(import.meta.dirname, "refusals", name);
  const before = readFileSync(path, "utf8");
  const now = before
    .split(/^(?=> )/m)
    .map((block) => {
      const written = block.split("\n----\n")[0]!.trimEnd();
      return `${written}\n----\n${answer(written.replace(/^> /, ""))}\n`;
    })
    .join("\n");
  if (process.env["UPDATE"]) writeFileSync(path, now);
  else expect(now).toBe(before);
}

/** Flags that may be repeated have another name as options. */
const lists: Readonly<Record<string, string>> = {
  seedNode: "seeds",
  merge: "merges",
  diskFault: "diskFaults",
};

it("flags", () => {
  expectTranscript("flags.txt", (written) => {
    const [, flag = "", value = ""] = /^--([\w-]+)=([^]*)$/.exec(written) ?? [];
    const name = flag.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
    const list = lists[name];
    return said(() =>
      parseStoreOptions({ ...least, ...(list === undefined ? { [name]: value } : { [list]: [value] }) }),
    );
  });
});

it("a cluster file", () => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-refusals-"));
  const path = join(folder, "cluster.yaml");
  try {
    expectTranscript("cluster-file.txt", (written) => {
      writeFileSync(path, `${written}\n`);
      return said(() => parseStoreOptions({ ...least, ...withClusterFile(path, {}) })).replaceAll(
        path,
        "cluster.yaml",
      );
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
