/** What goes with an old hunt, what a new one sets aside, and what of somebody's own stays there. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { kindOfFolder, markFolder } from "../../../main/files/mark.ts";
import { isHuntFolder, makeHuntFolder, nextHuntFolder, moveOldHunt } from "../../../main/hunt/hunt-folder.ts";
import { keptHunts } from "../../../main/studio/opened-hunt.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-hunt-folder-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

let count = 0;
const newPath = () => join(dir, `folder-${(count += 1)}`);

/** As version 0.1.0 left it, without a mark. */
function oldHunt(): string {
  const path = newPath();
  cpSync(join(import.meta.dirname, "old", "hunt"), path, { recursive: true });
  return path;
}

it("knows a hunt by its mark, and one of version 0.1.0 by its ledger", () => {
  const path = newPath();
  makeHuntFolder(path);
  expect(kindOfFolder(path)).toBe("hunt");
  expect(isHuntFolder(path)).toBe(true);
  expect(isHuntFolder(oldHunt())).toBe(true);
});

it("takes no other folder for one", () => {
  const own = newPath();
  mkdirSync(own);
  writeFileSync(join(own, "ledger.jsonl"), '{"paid":12}\n');
  makeHuntFolder(own);
  expect(kindOfFolder(own)).toBeNull();
  expect(isHuntFolder(own)).toBe(false);
  expect(isHuntFolder(join(own, "ledger.jsonl"))).toBe(false);
  expect(isHuntFolder(join(dir, "nowhere"))).toBe(false);
  const run = newPath();
  mkdirSync(run);
  markFolder(run, "run");
  expect(isHuntFolder(run)).toBe(false);
});

it("never deletes a hunt with a failure to make room, nor one whose ledger is damaged, nor a user's file", () => {
  const parent = newPath();
  const names = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((day) => `2025-01-0${day}T10-00-00.000Z`);
  const ledger = readFileSync(join(oldHunt(), "ledger.jsonl"), "utf8");
  const head = `${ledger.split("\n")[0]}\n`;
  cpSync(oldHunt(), join(parent, names[0]!), { recursive: true });
  // The second was cancelled before it had written the run of its failure.
  for (const [index, name] of names.slice(1).entries()) {
    makeHuntFolder(join(parent, name));
    writeFileSync(join(parent, name, "ledger.jsonl"), [ledger, `${head}damaged\n`][index] ?? head);
  }
  writeFileSync(join(parent, names[3]!, "notes.txt"), "mine");
  nextHuntFolder(parent, new Date(Date.UTC(2025, 0, 10)));
  expect(existsSync(join(parent, names[0]!, "seed-1", "session.lightcone"))).toBe(true);
  expect(names.filter((name) => !existsSync(join(parent, name, "ledger.jsonl")))).toEqual([names[3]]);
  expect(readdirSync(join(parent, names[3]!))).toContain("notes.txt");
  expect(keptHunts(parent).map(({ failures }) => failures)).toEqual([0, 0, 0, 0, 0, undefined, 2, 2]);
});

it("thins out the hunts of the window, and none that somebody has named", () => {
  const parent = newPath();
  const names = [1, 2, 3, 4, 5, 6, 7].map((day) => `2025-01-0${day}T10-00-00.000Z`);
  const named = ["1 before the exam", `${names[0]!} copy`];
  for (const name of [...names, ...named]) {
    mkdirSync(join(parent, name), { recursive: true });
    markFolder(join(parent, name), "hunt");
    writeFileSync(join(parent, name, "ledger.jsonl"), "");
  }
  const next = nextHuntFolder(parent, new Date(Date.UTC(2025, 0, 8, 10)));
  expect(next).toBe(join(parent, "2025-01-08T10-00-00.000Z"));
  expect(readdirSync(parent).sort()).toEqual([...named, ...names.slice(2)].sort());
});

it("sets a hunt aside whole", () => {
  const path = oldHunt();
  const ledger = readFileSync(join(path, "ledger.jsonl"), "utf8");
  writeFileSync(join(path, "notes.txt"), "mine");
  const aside = moveOldHunt(path)!;
  expect(readdirSync(aside).sort()).toEqual(["ledger.jsonl", "seed-1"]);
  expect(readFileSync(join(aside, "ledger.jsonl"), "utf8")).toBe(ledger);
  expect(readFileSync(join(path, "notes.txt"), "utf8")).toBe("mine");
  expect(moveOldHunt(path)).toBeNull();
  expect(moveOldHunt(join(dir, "nowhere"))).toBeNull();
});
