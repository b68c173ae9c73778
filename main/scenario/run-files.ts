/**
 * Tells the files that a run has left in its folder from a user's own files.
 *
 * People write notes beside a run, edit its scenario, or put a picture into `nodes`. So a file counts as the run's
 * because of its contents, never because of its name: run.json holds the SHA-256 of every other file. Runs that were
 * killed, and those of version 0.1.0, do not have these hashes; their files are recognised by their form. Every
 * doubtful file stays, or is set aside if a new run needs its name.
 */
import { createHash } from "node:crypto";
import { lstatSync, readdirSync, readFileSync, readSync, rmdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { z } from "zod";
import type { Source } from "../../shared/guard/types.ts";
import { kindOfFolder, markName } from "../files/mark.ts";
import { SessionFile } from "../sessions/file.ts";
import { withFile } from "../files/with-file.ts";
import { isCodeFile } from "../../shared/text/code-file.ts";
import { runFiles } from "./run-file-names.ts";

/**
 * Files that SQLite keeps beside a session that was not closed. The next session would take them for its own and be
 * damaged.
 */
export const sqliteCompanions = ["-wal", "-shm", "-journal"] as const;
export const runLock = "run.lock";

/** Works for a file of any size. */
export function sha256Of(path: string): string {
  const hash = createHash("sha256");
  return withFile(path, "r", (file) => {
    const chunk = Buffer.alloc(1 << 20);
    for (let read = -1; read !== 0;) {
      read = readSync(file, chunk);
      hash.update(chunk.subarray(0, read));
    }
    return hash.digest("hex");
  });
}

/** Whether the folder has a file with this name and exactly this text. */
export function holdsCopy(folder: string, { file, text }: Source): boolean {
  const path = join(folder, file);
  return lstatSync(path, { throwIfNoEntry: false })?.isFile() === true && readFileSync(path, "utf8") === text;
}

const runSchema = z.object({
  name: z.string(),
  world: z.enum(["simulated", "real"]),
  seed: z.number(),
  version: z.string(),
  verdict: z.string().optional(),
  traceSha256: z.string().nullable(),
  events: z.number().optional(),
  ms: z.number().optional(),
  /** The time since the first event from which the times in history.jsonl count. */
  historyStartMs: z.number().optional(),
  rarePaths: z.boolean().optional(),
  reached: z.record(z.string(), z.number()).optional(),
  /** SHA-256 of the other files, by their names (with slashes). */
  files: z.record(z.string(), z.string()).optional(),
});
export type RunFacts = z.infer<typeof runSchema>;

/** Throws when there is no valid run.json in the folder. */
export const readRunFacts = (folder: string): RunFacts =>
  runSchema.parse(JSON.parse(readRunFile(folder, runFiles.run)));

export const readRunFile = (folder: string, name: string): string => readFileSync(join(folder, name), "utf8");

/** Gives a file of a complete run another text, which still counts as the run's own. */
export function rewriteRunFile(folder: string, name: string, text: string): void {
  const facts = JSON.parse(readRunFile(folder, runFiles.run)) as RunFacts;
  writeFileSync(join(folder, name), text);
  const files = { ...facts.files, [name]: sha256Of(join(folder, name)) };
  writeFileSync(join(folder, runFiles.run), `${JSON.stringify({ ...facts, files }, null, 2)}\n`);
}

const verdictSchema = z.strictObject({
  verdict: z.enum(["holds", "violated", "unknown"]),
  results: z.array(z.unknown()),
  broken: z.string().nullable(),
  reachedEnd: z.literal(true).optional(),
});
const operationSchema = z.looseObject({ type: z.string(), f: z.string() });
const eventSchema = z.looseObject({ node: z.string(), seq: z.number(), op: z.string(), type: z.string() });

const ofNobody: ReadonlySet<string> = new Set([markName, runLock, `${runLock}-journal`]);

/**
 * Whether the text is JSON exactly as the product writes it, down to the last space. A file that was edited by hand
 * seldom is.
 */
const isJsonOf = (schema: z.ZodType, text: string) => {
  const value: unknown = JSON.parse(text);
  return schema.safeParse(value).success && `${JSON.stringify(value, null, 2)}\n` === text;
};

/** A last line that was torn by a kill is ignored. */
const areLinesOf = (schema: z.ZodType, text: string) =>
  text
    .split("\n")
    .slice(0, -1)
    .every((line) => schema.safeParse(JSON.parse(line)).success);

export class RunFiles {
  readonly folder: string;
  /** The contents of run.json; null when there is no valid one. */
  readonly facts: RunFacts | null;
  /** The scenario that a new run will write there: an identical old one can be replaced without loss. */
  readonly #scenario: string | null;

  constructor(folder: string, scenario: string | null) {
    this.folder = folder;
    this.#scenario = scenario;
    try {
      this.facts = readRunFacts(folder);
    } catch {
      this.facts = null;
    }
  }

  /** Whether this is the folder of a run, or what is left of a run that was killed, without any files of others. */
  get isRun(): boolean {
    const kind = kindOfFolder(this.folder);
    if (kind !== null) return kind === "run";
    return this.facts !== null || (this.strangers.length === 0 && this.#hasNodes);
  }

  /** Files that were not left by a run, those in `nodes` included. */
  get strangers(): string[] {
    const own = new Set(this.own);
    const names = readdirSync(this.folder).filter((name) => !ofNobody.has(name) && !own.has(name));
    const inNodes = this.#inNodes.filter((name) => !own.has(name));
    return [...names.filter((name) => name !== runFiles.nodes || !this.#hasNodes), ...inNodes];
  }

  /** Files that a run has left, and that nobody has changed since. */
  get own(): string[] {
    const companions = this.has(runFiles.session)
      ? sqliteCompanions.map((suffix) => runFiles.session + suffix)
      : [];
    const { nodes: _, ...single } = runFiles;
    const code = Object.keys(this.facts?.files ?? {}).filter(
      (name) => isCodeFile(name) && basename(name) === name,
    );
    return [...Object.values(single), ...code, ...this.#inNodes]
      .filter((name) => this.has(name))
      .concat(companions);
  }

  /** Deletes the files of the run; all others stay. */
  clear(): void {
    // run.json is deleted last, because it identifies the others.
    const own = this.own.sort((a, b) => Number(a === runFiles.run) - Number(b === runFiles.run));
    for (const name of own) rmSync(join(this.folder, name), { force: true });
    if (this.#hasNodes && this.#inNodes.length === 0) rmdirSync(join(this.folder, runFiles.nodes));
  }

  /** A link does not count, because its target does not belong to the run. */
  get #hasNodes(): boolean {
    return lstatSync(join(this.folder, runFiles.nodes), { throwIfNoEntry: false })?.isDirectory() === true;
  }

  get #inNodes(): string[] {
    if (!this.#hasNodes) return [];
    return readdirSync(join(this.folder, runFiles.nodes)).map((name) => `${runFiles.nodes}/${name}`);
  }

  /** Whether the run has left a file of this name, and nobody has changed it. */
  has(name: string): boolean {
    const path = join(this.folder, name);
    const info = lstatSync(path, { throwIfNoEntry: false });
    if (info?.isFile() !== true) return false;
    if (info.size === 0) return true;
    const left = this.facts?.files;
    try {
      if (left !== undefined && name !== runFiles.run) return left[name] === sha256Of(path);
      return name === runFiles.session ? this.#isOwnSession(path) : this.#isOwnText(name, readFileSync(path));
    } catch {
      return false;
    }
  }

  /** A run writes its verdict before it begins with the session, so a killed run has one. */
  #isOwnSession(path: string): boolean {
    if (this.facts === null) return this.has(runFiles.verdict);
    const session = SessionFile.open(path, false);
    session.close();
    return session.meta.name === this.facts.name && session.meta.recordedBy === this.facts.version;
  }

  #isOwnText(name: string, bytes: Buffer): boolean {
    const text = bytes.toString("utf8");
    switch (name) {
      case runFiles.scenario:
        return text === this.#scenario;
      case runFiles.run:
        return isJsonOf(runSchema.strict(), text);
      case runFiles.verdict:
        return isJsonOf(verdictSchema, text);
      case runFiles.history:
        return areLinesOf(operationSchema, text);
      default:
        return name.endsWith(".jsonl") && areLinesOf(eventSchema, text);
    }
  }
}
