/**
 * The format of a hunt's ledger: lines of JSON, and how they are read.
 *
 * The first line identifies the hunt. Then come finished seeds, failures and minimised runs. A last line that a kill
 * has torn does not count. A merged ledger begins with a line of another kind, so that no
 * version takes it for the ledger of one shard.
 */
import { createHash } from "node:crypto";
import { readSync } from "node:fs";
import { dirname, join } from "node:path";
import { z } from "zod";
import { badInput, type LabError } from "../../shared/contract/errors.ts";
import type { Source } from "../../shared/guard/types.ts";
import { coverageSchema } from "../../shared/simulation/coverage.ts";
import { replayedSchema } from "../../shared/scenario/schema/replay.ts";
import { parseJson } from "../../shared/text/json.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { withFile } from "../files/with-file.ts";
import { runFiles } from "../scenario/run-file-names.ts";
import { isForbidden } from "../storage/refused-access.ts";
import { shardOf, shardsMax } from "./seeds.ts";
import { failureSchema, type FoundFailure, unjudgedReasonSchema } from "../scenario/failure/schema.ts";

export const ledgerName = "ledger.jsonl";
export const mergedFormat = 1;

const whole = z.int().min(0);
const shardCount = z.int().min(1).max(shardsMax);

const identitySchema = z.object({
  /** SHA-256 of the scenario's text and of the user's algorithm, in hexadecimal. */
  scenario: z.string(),
  /** The hash of the user's other code, if the scenario names some: see ./code-hash. */
  code: z.string().optional(),
  name: z.string(),
  version: z.string(),
  from: whole,
  to: whole,
  shard: z.object({ index: shardCount, of: shardCount }).refine(({ index, of }) => index <= of),
});
export type HuntIdentity = Readonly<z.infer<typeof identitySchema>>;

const originSchema = z.object({
  file: z.string(),
  text: z.string(),
  /** The user's algorithm that the scenario names. A merge writes it under this name. */
  source: z.object({ file: z.string().regex(/^[^/\\]+\.m?[jt]s$/), text: z.string() }).optional(),
  /** Slurm's tasks from `first` on, every `step`th, are the shards 1 to `of`. */
  array: z.object({ first: whole, step: z.int().min(1), of: shardCount }).optional(),
});
/** How a hunt was begun, so that a merge can say how to go on. Ledgers of the first releases do not have it. */
export type HuntOrigin = Readonly<z.infer<typeof originSchema>>;

const span = { from: z.number().min(0), to: z.number().min(0) };

const batchSchema = z.object({
  /** First and last finished seed; every seed of the shard between them is finished too. */
  first: whole,
  last: whole,
  /** Only in a merged ledger: the distance between the batch's seeds. */
  step: shardCount.optional(),
  runs: whole,
  reached: z.record(z.string(), whole),
  /** Only on real processes: the runs that held although none of their faults tested anything. */
  untested: whole.optional(),
  /** Only for an algorithm. */
  saw: coverageSchema.optional(),
  /** The calls of the clients. Earlier versions lack it. */
  operations: whole.optional(),
  /** It is the same for all seeds, so each thread writes it once. */
  checks: z
    .object({
      expectations: z.array(z.string()),
      randomFaults: z.array(z.string()),
      fixedFaults: z.array(z.string()),
    })
    .optional(),
});
export type FinishedBatch = Readonly<z.infer<typeof batchSchema>>;

export const untestedIn = (batches: readonly FinishedBatch[]): number =>
  batches.reduce((sum, { untested = 0 }) => sum + untested, 0);

const smallestPlanSchema = z.object({
  /** Which of the seed's faults it has, and which milliseconds and operations of the load: see `Reduction`. */
  cut: z.object({
    faults: z.array(whole),
    ...span,
    operations: z.array(replayedSchema).optional(),
    overlaps: z.enum(["together", "in-turn"]).optional(),
    delayMs: span.to.optional(),
    losesFirstTo: z.enum(["clients", "nodes"]).optional(),
    losesAfter: z.string().optional(),
    resetsOnly: z.string().optional(),
  }),
  /** The length of the load, before and after. */
  loadMs: z.tuple([span.to, span.to]),
  /** Number of runs that the search has made. */
  tried: whole,
  searchEnd: z.enum(["done", "budget", "time", "stopped"]),
  /** Number of new runs of the plan, and of those that failed in the same way, failed otherwise, or had no verdict. */
  runs: whole,
  failed: whole,
  failedOtherwise: whole,
  unjudged: whole,
  /** Why those had no verdict. Ledgers of earlier releases do not say. */
  unjudgedReasons: z.array(unjudgedReasonSchema).optional(),
  /** The same for the runs of the search, and of other plans. */
  otherUnjudgedReasons: z.array(unjudgedReasonSchema).optional(),
  /** Number of new runs of other plans, which did not fail more often. */
  otherRuns: whole.optional(),
  /** True when fewer runs were made than wanted. */
  isCutShort: z.boolean(),
  /** False when no run but the first has failed. Then there is no folder beside that one. */
  hasRun: z.boolean(),
});
export type SmallestPlan = Readonly<z.infer<typeof smallestPlanSchema>>;

const sizesSchema = z.object({ nodes: whole, faults: whole, operations: whole });
const minimisedSchema = z.object({
  seed: whole,
  folder: z.string(),
  before: sizesSchema,
  after: sizesSchema,
  /** Present when the run is a scenario by hand: the number of its steps, before and after. */
  steps: z.tuple([whole, whole]).readonly().optional(),
  /** False when the budget was spent before it was certain that nothing more can be removed. */
  isMinimal: z.boolean(),
  /** The event in the minimised run's session that proves the failure; null when the expectation names none. */
  proof: whole.nullable().default(null),
  /** Only on real processes, where `isMinimal` is always false: a run that holds proves nothing. */
  real: smallestPlanSchema.optional(),
});
export type MinimisedFailure = Readonly<z.infer<typeof minimisedSchema>>;

const heading = {
  hunt: identitySchema.refine(({ from, to }) => from <= to),
  origin: originSchema.optional(),
};
const headSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("hunt"), ...heading }),
  /** `hunt.shard.of` is the number of shards by which gaps are named. */
  z.object({ kind: z.literal("merged"), format: whole, ...heading }),
]);
const entrySchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("done"), batch: batchSchema }),
  z.object({ kind: z.literal("failure"), failure: failureSchema }),
  z.object({ kind: z.literal("minimised"), minimised: minimisedSchema }),
]);
type LedgerHead = z.infer<typeof headSchema>;
export type LedgerLine = LedgerHead | z.infer<typeof entrySchema>;

export interface LedgerContents {
  readonly folder: string;
  readonly head: LedgerHead;
  readonly batches: FinishedBatch[];
  readonly failures: Map<number, FoundFailure>;
  /** With the folders where the runs are now: the hunt may have been moved. */
  readonly minimised: Map<number, MinimisedFailure>;
}

/** It covers both texts and no path, so shards from several machines merge. */
export const scenarioHash = (text: string, source?: HuntOrigin["source"]): string =>
  createHash("sha256")
    .update(text)
    .update(source?.text ?? "")
    .digest("hex");

/** The files that repeat the hunt, as its folder holds them. */
export const copiesOf = (origin: HuntOrigin | undefined): Source[] =>
  origin === undefined
    ? []
    : [{ file: runFiles.scenario, text: origin.text }, ...(origin.source ? [origin.source] : [])];

export const runFolderName = (seed: number): string => `seed-${seed}`;

/** On real processes the first failed run stays, and the run of the smallest plan lies beside it. */
export const minimisedFolderName = ({
  seed,
  real,
}: {
  seed: number;
  real?: { hasRun: boolean } | undefined;
}): string => `${runFolderName(seed)}${real?.hasRun ? "-smallest" : ""}`;

export const isRunFolderName = (name: string): boolean => /^seed-\d+(-smallest)?$/.test(name);

export const lineText = (line: LedgerLine): string => `${JSON.stringify(line)}\n`;

/** A ledger that cannot be used. The message has no full stop, because the caller adds what to do. */
export class LedgerProblem extends Error {
  /** Number of the wrong line; 0 when the problem is the whole file. */
  readonly line: number;

  constructor(message: string, line = 0, cause?: unknown) {
    super(message, { cause });
    this.line = line;
  }

  advising(advice: string): LabError {
    return badInput(`${this.message}; ${isForbidden(this.cause) ? permissionAdvice : advice}.`);
  }
}

/** A hunt makes its folders for its own user only, so a colleague or another container meets this. */
export const permissionAdvice = "run the command as the folder's owner, or change its permissions";

/** The ledger in `folder`; null when there is none, or only a torn first line. Throws LedgerProblem. */
export function readLedger(folder: string, { headOnly = false } = {}): LedgerContents | null {
  const path = join(folder, ledgerName);
  try {
    return withFile(path, "r", (file) => parse(path, linesOf(file), headOnly));
  } catch (error) {
    if (error instanceof LedgerProblem) throw error;
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw new LedgerProblem(`${path} cannot be read (${messageOf(error)})`, 0, error);
  }
}

/** No line of a ledger comes near this, even with a scenario of the largest size in it. */
const lineBytesMax = 2 ** 25;

/** Yields each line with its line end, and then the rest. A hunt of days writes more than a string can hold. */
function* linesOf(file: number): Generator<string> {
  const chunk = Buffer.alloc(2 ** 16);
  let rest = Buffer.alloc(0);
  for (let read = readSync(file, chunk); read > 0; read = readSync(file, chunk)) {
    rest = Buffer.concat([rest, chunk.subarray(0, read)]);
    for (let end = rest.indexOf(10); end !== -1; end = rest.indexOf(10)) {
      yield rest.toString("utf8", 0, end + 1);
      rest = rest.subarray(end + 1);
    }
    if (rest.length > lineBytesMax) throw new Error("a line is too long");
  }
  yield rest.toString("utf8");
}

const beginning = '{"kind":"hunt","hunt":{';
const isTornHead = (text: string) =>
  beginning.startsWith(text) || (text.startsWith(beginning) && !text.includes("\r"));

function parse(path: string, lines: Iterable<string>, headOnly: boolean): LedgerContents | null {
  let ledger: LedgerContents | null = null;
  let number = 0;
  const foreign = () => new LedgerProblem(`${path}:${number}: this is not a line of a hunt`, number);
  for (const line of lines) {
    number += 1;
    // This also removes a byte order mark.
    const text = line.trim();
    if (text === "") continue;
    const json = parseJson(text);
    if (json === undefined && !line.endsWith("\n")) {
      if (ledger === null && !isTornHead(text)) throw foreign();
    } else if (ledger === null) {
      const head = headOf(path, json);
      if (head === undefined) throw foreign();
      ledger = { folder: dirname(path), head, batches: [], failures: new Map(), minimised: new Map() };
      if (headOnly) break;
    } else if (!addEntry(ledger, json)) throw foreign();
  }
  return ledger;
}

function headOf(path: string, json: unknown): LedgerHead | undefined {
  const { kind, format } = (json ?? {}) as { kind?: unknown; format?: unknown };
  if (kind === "merged" && Number(format) > mergedFormat)
    throw new LedgerProblem(`${path} was merged by a newer version of Lightcone`);
  return headSchema.safeParse(json).data;
}

/** Returns false when this is not an entry, or when its seeds are not those of the hunt. */
function addEntry({ folder, head, batches, failures, minimised }: LedgerContents, json: unknown): boolean {
  const entry = entrySchema.safeParse(json).data;
  if (entry === undefined) return false;
  const { from, to, shard } = head.hunt;
  const isOwn = (seed: number) =>
    seed >= from && seed <= to && (head.kind === "merged" || shardOf(seed, shard.of) === shard.index);
  if (entry.kind === "done") {
    const { first, last, runs, step = shard.of } = entry.batch;
    batches.push(entry.batch);
    return (
      isOwn(first) && isOwn(last) && shard.of % step === 0 && runs > 0 && last - first === (runs - 1) * step
    );
  }
  const { seed } = entry.kind === "failure" ? entry.failure : entry.minimised;
  if (entry.kind === "failure") failures.set(seed, entry.failure);
  else
    minimised.set(seed, { ...entry.minimised, folder: join(folder, minimisedFolderName(entry.minimised)) });
  return isOwn(seed);
}

/** The lines that hold these results. */
export function* ledgerLines(ledger: Omit<LedgerContents, "folder">): Generator<LedgerLine> {
  yield ledger.head;
  for (const batch of ledger.batches) yield { kind: "done", batch };
  for (const failure of ledger.failures.values()) yield { kind: "failure", failure };
  for (const minimised of ledger.minimised.values()) yield { kind: "minimised", minimised };
}
