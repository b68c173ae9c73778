/** What a new run replaces in a folder, and what of somebody's own stays there. */
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { markName } from "../../../main/files/mark.ts";
import { nativeHasher } from "../../../main/scenario/native-hasher.ts";
import { RunFiles } from "../../../main/scenario/run-files.ts";
import { openRunFolder, simulatedRun } from "../../../main/scenario/run-folder.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { canLink } from "../../links.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-run-folder-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** As version 0.1.0 left it: without a mark, and run.json says nothing of the other files. */
const old = join(import.meta.dirname, "..", "hunt", "old", "hunt", "seed-1");

const text = "name: tiny\ncluster: { nodes: [A, B] }\n";
const result = simulate({
  scenario: parseScenario(text, "tiny.yaml"),
  seed: 1,
  version: "1",
  buggify: false,
  hasher: nativeHasher(),
});
const run = simulatedRun("tiny", text, result, false);

/** A new run in the folder. Returns what it said was set aside. */
function runIn(folder: string, options = {}): string | null {
  const left = openRunFolder(folder, { text, ...options });
  try {
    left.write(run);
    return left.notice;
  } finally {
    left.close();
  }
}

const whole = [
  "history.jsonl",
  markName,
  "nodes",
  "run.json",
  "scenario.yaml",
  "session.lightcone",
  "verdict.json",
].sort();

let count = 0;
/** A new folder with these files. */
function folder(files: Readonly<Record<string, string>> = {}): string {
  const path = join(dir, `folder-${(count += 1)}`);
  mkdirSync(path);
  add(path, files);
  return path;
}

function add(path: string, files: Readonly<Record<string, string>>): void {
  for (const [name, content] of Object.entries(files)) {
    if (name.endsWith("/")) mkdirSync(join(path, name), { recursive: true });
    else writeFileSync(join(path, name), content);
  }
}

/** Every text below the folder with "mine" in it. */
const mine = (path: string) =>
  globSync("**/*", { cwd: path, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), "utf8"))
    .filter((content) => content.includes("mine"))
    .sort();

const earlier: readonly (readonly [string, () => string])[] = [
  [
    "of this version",
    () => {
      const path = folder();
      runIn(path);
      return path;
    },
  ],
  [
    "of version 0.1.0",
    () => {
      const path = folder();
      cpSync(old, path, { recursive: true });
      const facts = readFileSync(join(path, "run.json"), "utf8");
      add(path, { "scenario.yaml": text, "run.json": facts.replace('"violated"', '"holds"') });
      return path;
    },
  ],
];

describe.each(earlier)("an earlier run %s", (_, make) => {
  it("is replaced, and nothing of it stays", () => {
    const path = make();
    add(path, { "session.lightcone-wal": "" });
    expect(runIn(path)).toBeNull();
    expect(readdirSync(path).sort()).toEqual(whole);
    expect(readdirSync(join(path, "nodes")).sort()).toEqual(["A.jsonl", "B.jsonl"]);
  });

  it("goes, and what somebody put beside it stays where it is", () => {
    const path = make();
    add(path, {
      "notes.txt": "mine: notes",
      "nodes/x": "mine: x",
      "pictures/": "",
      "pictures/a.png": "mine: a",
    });
    expect(runIn(path)).toBeNull();
    expect(readFileSync(join(path, "nodes", "x"), "utf8")).toBe("mine: x");
    expect(mine(path)).toEqual(["mine: a", "mine: notes", "mine: x"]);
  });

  it.each([
    "scenario.yaml",
    "run.json",
    "verdict.json",
    "history.jsonl",
    "session.lightcone",
    "nodes/A.jsonl",
  ])("leaves %s as somebody has changed it, and says where", (name) => {
    const path = make();
    const before = readFileSync(join(path, name), "utf8");
    // Without a run.json that says so it would not be a run's folder any more.
    const after =
      name === "run.json"
        ? `${JSON.stringify({ ...(JSON.parse(before) as object), note: "mine" }, null, 2)}\n`
        : `mine: ${name}\n`;
    add(path, { [name]: after });
    expect(runIn(path)).toMatch(/changed or added after the run .*: they were moved to .*set-aside.*\.$/);
    expect(mine(path)).toEqual([after]);
    expect(readdirSync(path).sort()).toEqual([...whole, "set-aside"].sort());
  });

  it.runIf(canLink)("does not lead to what a link in it names", () => {
    const path = make();
    const elsewhere = folder({ "own.yaml": "mine: scenario", "A.jsonl": "mine: A" });
    rmSync(join(path, "nodes"), { recursive: true });
    rmSync(join(path, "scenario.yaml"));
    symlinkSync(elsewhere, join(path, "nodes"));
    symlinkSync(join(elsewhere, "own.yaml"), join(path, "scenario.yaml"));
    runIn(path);
    expect(mine(elsewhere)).toEqual(["mine: A", "mine: scenario"]);
    expect(readFileSync(join(path, "scenario.yaml"), "utf8")).toBe(text);
  });
});

describe("a run that was killed", () => {
  it.each([
    { "nodes/": "" },
    {
      "nodes/": "",
      "scenario.yaml": text,
      "verdict.json": "",
      "session.lightcone": "",
      "session.lightcone-wal": "",
    },
  ])("is replaced: %j", (files) => {
    const path = folder(files);
    expect(runIn(path)).toBeNull();
    expect(readdirSync(path).sort()).toEqual(whole);
  });

  it("of this version is known by its mark, whatever lies beside it", () => {
    const path = folder();
    openRunFolder(path, { text }).close();
    add(path, { "notes.txt": "mine: notes" });
    expect(runIn(path)).toBeNull();
    expect(mine(path)).toEqual(["mine: notes"]);
  });
});

describe("a folder that holds something else", () => {
  it.each([
    { "scenario.yaml": "mine" },
    { "nodes/": "", "diary.txt": "mine" },
    { "nodes/": "", "nodes/thesis.txt": "mine" },
    { "nodes/": "", "scenario.yaml": "mine" },
    { "nodes/": "", "nodes/data.jsonl": 'mine {"node":1}\n' },
    { "run.json": '{"mine":true}' },
    { "nodes/": "", "session.lightcone": "mine" },
  ])("is refused and stays as it is: %j", (files) => {
    const path = folder(files);
    const before = readdirSync(path, { recursive: true });
    expect(() => runIn(path)).toThrow(/holds something other than a run: name another folder/);
    expect(readdirSync(path, { recursive: true })).toEqual(before);
    expect(runIn(path, { force: true }) ?? "").not.toContain("diary.txt");
    for (const content of Object.values(files))
      if (content.startsWith("mine")) expect(mine(path)).toContain(content);
    expect(runIn(path)).toBeNull();
  });

  it("or cannot be a folder is refused in one sentence", () => {
    const file = join(folder({ file: "mine" }), "file");
    expect(() => runIn(file)).toThrow(/file cannot be written \(E/);
    expect(readFileSync(file, "utf8")).toBe("mine");
    expect(() => runIn("")).toThrow(/needs a name/);
    // Node's own recursive mkdir would not come back.
    if (existsSync("/proc")) expect(() => runIn("/proc/run")).toThrow(/run cannot be written/);
  });
});

it("one run at a time has the folder", () => {
  const path = folder();
  const first = openRunFolder(path, { text });
  expect(() => openRunFolder(path, { text })).toThrow(/Another run is in progress in .*: wait for it to end/);
  first.write(run);
  first.close();
  expect(readdirSync(path).sort()).toEqual(whole);
});

// On Windows nobody can delete a folder in use.
it.skipIf(process.platform === "win32")("names the folder that cannot be written any more", () => {
  const path = folder();
  const left = openRunFolder(path, { text });
  rmSync(path, { recursive: true });
  expect(() => left.write(run)).toThrow(/cannot be written \(ENOENT/);
  left.close();
});

describe("an earlier violated run", () => {
  const violated = { ...run, verdict: { ...run.verdict, verdict: "violated" as const } };
  const real = { ...violated, world: "real" as const, traceSha256: null, failure: { seed: 1 } };
  const leave = (path: string, finished: typeof run) => {
    const opened = openRunFolder(path, { text: finished.text });
    opened.write(finished);
    opened.close();
    return opened.earlierFailure();
  };

  it.each([
    ["on real processes, before a run that holds", real, run],
    ["on real processes, before another failure", real, real],
    ["before another simulation", violated, { ...violated, traceSha256: "0" }],
    ["before an edited scenario with the same trace", violated, { ...violated, text: `${text}# edited\n` }],
  ])("%s is set aside whole", (_, first, second) => {
    const path = folder();
    leave(path, first);
    const { facts, own } = new RunFiles(path, null);
    add(path, { "notes.txt": "mine" });
    const aside = new RunFiles(leave(path, second)!, null);
    expect(aside.folder).toContain(join(path, "set-aside"));
    expect(aside).toMatchObject({ isRun: true, facts, own });
    expect(existsSync(join(path, "notes.txt"))).toBe(true);
    expect(leave(path, run) === null).toBe(second === run);
  });

  it.each([
    ["of version 0.1.0", {}],
    ["with an edited run.json", { "run.json": `${readFileSync(join(old, "run.json"), "utf8")}\n` }],
  ])("%s keeps its recording", (_, edits) => {
    const path = folder();
    cpSync(old, path, { recursive: true });
    add(path, edits);
    expect(existsSync(join(leave(path, run)!, "session.lightcone"))).toBe(true);
  });

  it("survives a run that is interrupted", () => {
    const path = folder();
    leave(path, real);
    const opened = openRunFolder(path, { text });
    opened.close();
    expect(existsSync(join(opened.earlierFailure()!, "failure.json"))).toBe(true);
  });

  it("is replaced by the same simulation", () => {
    const path = folder();
    leave(path, violated);
    expect(leave(path, violated)).toBeNull();
    expect(readdirSync(path).sort()).toEqual(whole);
  });
});
