/**
 * The commands of the documentation, as a reader pastes them: each is understood, and those that come to an end by
 * themselves are run, in a folder where what the pages speak of has happened.
 */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, globSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { lightconeProgram } from "../../main/cli/program.ts";
import { defaultDataDir } from "../../main/lab/data-dir.ts";
import { shellLines, textOfFile, wordsOf } from "./guides/guide.ts";
import { eventually, freePort } from "../main/worker/cluster.ts";

const root = join(import.meta.dirname, "..", "..");
const pages = [
  "README.md",
  "CONTRIBUTING.md",
  "assets/scenarios/README.md",
  ...globSync("docs/**/*.md", { cwd: root }),
];

/** In blocks, and in the text between backquotes. */
const commandsIn = (page: string) => {
  const text = textOfFile(page);
  const quoted = [...text.replaceAll(/^```[^]*?^```$/gm, "").matchAll(/`([^`\n]+)`/g)].map(
    ([, code]) => code!,
  );
  return [...shellLines(text), ...quoted].filter((line) => /^lightcone [a-z]/.test(line));
};

describe.each(pages.filter((page) => commandsIn(page).length > 0))("%s", (page) => {
  it("names commands that there are, with words that they take", async () => {
    for (const line of commandsIn(page)) {
      const program = lightconeProgram();
      const words = wordsOf(line).slice(1);
      const command = program.commands.find((each) => each.name() === words[0]);
      expect(command, line).toBeDefined();
      if (words.length === 1 || words[1] === "--help") continue;
      let isUnderstood = false;
      for (const each of [command!, ...command!.commands]) each.action(() => void (isUnderstood = true));
      await program.parseAsync(words, { from: "user" });
      expect(isUnderstood, line).toBe(true);
    }
  });
});

describe("what is pasted", () => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-docs-"));
  const nodes: ChildProcess[] = [];
  const ports = new Map<string, number>();
  const env = { ...process.env, XDG_DATA_HOME: folder, LOCALAPPDATA: folder, APPDATA: folder, HOME: folder };
  const command = [process.execPath, join(root, "dist", "main", "cli.js")] as const;
  /** Other tests may have the ports of the pages. */
  const here = (line: string) =>
    line.replaceAll(/(?<=localhost:|--port=)808\d/g, (port) => String(ports.get(port)));
  /** Throws where it does not end with 0. */
  const run = (line: string) => {
    const [program, ...words] = wordsOf(here(line));
    const [file, ...before] = program === "lightcone" ? command : [program!];
    return execFileSync(file, [...before, ...words], { cwd: folder, env, encoding: "utf8", stdio: "pipe" });
  };

  beforeAll(async () => {
    for (const port of ["8081", "8082", "8083"]) ports.set(port, await freePort());
    symlinkSync(join(root, "assets"), join(folder, "assets"), "junction");
  });
  afterAll(async () => {
    const ends = nodes.filter((node) => node.exitCode === null).map((node) => once(node, "exit"));
    for (const node of nodes) node.kill();
    await Promise.all(ends);
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });

  it("from the README starts a cluster that keeps a value", async () => {
    const lines = shellLines(textOfFile("README.md"));
    for (const line of lines.filter((each) => each.startsWith("lightcone node "))) {
      const node = spawn(command[0], [command[1], ...wordsOf(here(line)).slice(1)], { cwd: folder, env });
      nodes.push(node);
      let said = "";
      node.stdout.setEncoding("utf8").on("data", (text: string) => (said += text));
      await eventually("the node to serve", () => said.includes(" serves "));
    }
    expect(nodes).toHaveLength(3);
    const [put, get] = lines.filter((line) => line.startsWith("curl "));
    await eventually("the write", () => run(put!).includes('"quorum_achieved":true'));
    expect(run(get!)).toContain("John Doe");
  });

  it("from the guide to recovery looks into a node that was stopped, and copies it", async () => {
    const [first] = nodes;
    const ended = once(first!, "exit");
    first!.kill("SIGINT");
    await ended;
    const lines = shellLines(textOfFile("docs/recovery.md"));
    const readers = lines.filter((line) => /^lightcone (?!node )/.test(line) && !line.includes("set-aside"));
    expect(readers.length).toBeGreaterThan(6);
    for (const line of readers) run(line);
  });

  it("from the page on sketches makes a session and exports it", () => {
    const page = textOfFile("docs/sketch.md");
    writeFileSync(join(folder, "crossing.sketch"), /^```sketch\n([^]*?)^```/m.exec(page)![1]!);
    const lines = shellLines(page);
    expect(lines.length).toBeGreaterThan(1);
    for (const line of lines) run(line);
  });

  it("from the pages on scenarios, sessions and histories reads what a run has left", () => {
    const [simulate] = shellLines(textOfFile("docs/scenarios.md"));
    run(`${simulate!} --out run`);
    const recording = join(folder, "run", "session.lightcone");
    cpSync(recording, join(folder, "FILE"));
    const dataDir = defaultDataDir({ platform: process.platform, home: folder, env });
    cpSync(recording, join(dataDir, "sessions", "lesson.lightcone"));
    mkdirSync(join(dataDir, "nodes"));
    writeFileSync(
      join(folder, "history.jsonl"),
      /^```jsonl .*\n([^]*?)^```/m.exec(textOfFile("docs/histories.md"))![1]!,
    );
    cpSync(join(root, "test/main/cli/histories/maelstrom/txn-rw-register.edn"), join(folder, "history.edn"));
    const lines = ["docs/sessions.md", "docs/histories.md", "docs/data-folder.md"].flatMap(commandsIn);
    const readers = [...new Set(lines)].filter((line) =>
      /^lightcone (sessions|events|check .|tidy)/.test(line),
    );
    expect(readers.length).toBeGreaterThan(6);
    for (const line of readers) run(line);
  });
});
