/**
 * Checks the history in a file against a model, for `lightcone check` and for the window.
 *
 * A text file is read once, as a stream, and only its operations stay in memory. A history that cannot be read is
 * never called valid.
 */
import { statSync } from "node:fs";
import { basename, resolve } from "node:path";
import { stateBytes } from "../../shared/checks/consistency/causal-order.ts";
import { checkAnswers } from "../../shared/checks/check-answers.ts";
import {
  checkModel,
  isCycleOfElle,
  type ModelName,
  models,
  passesMaelstrom,
  stricterThanMaelstrom,
} from "../../shared/checks/check-model.ts";
import { verdictsOf, withNotes } from "../../shared/checks/describe.ts";
import { givenValue } from "../../shared/checks/reading/edn.ts";
import { functionsOf, guessModel } from "../../shared/checks/guess-model.ts";
import { type LikelyInitial, likelyInitial } from "../../shared/checks/answers/initial.ts";
import type { LineOrder } from "../../shared/checks/reading/line-order.ts";
import type { OwnModel } from "../../shared/checks/own/judge.ts";
import { HistoryReader } from "../../shared/checks/reading/read-history.ts";
import { isTransaction } from "../../shared/checks/transactions/steps.ts";
import type { History, Limits, Verdict } from "../../shared/checks/types.ts";
import { canonical, inShort, type Value } from "../../shared/checks/value.ts";
import type { Checked } from "../../shared/report/history.ts";
import { listed } from "../../shared/text/listed.ts";
import { LookAlikes } from "../../shared/text/look-alikes.ts";
import { messageOf, plural } from "../../shared/text/phrases.ts";
import { workloads } from "../../shared/workloads/all.ts";
import { shellWord } from "../files/path.ts";
import { isSqlite, textOf } from "../files/text.ts";
import type { Report } from "./recording.ts";

export const usualLimits = { time: 30_000, memory: 512 * 2 ** 20 };

export interface CheckOptions {
  /** Without it, the model of a text is guessed, and a note of the verdict says so. */
  readonly model?: string;
  /** In milliseconds. */
  readonly time: number;
  /** In bytes. Here it bounds only the states of a search; main/cli/supervisor limits the process. */
  readonly memory: number;
  readonly initial?: Value;
  readonly consistencyModels?: readonly string[];
  readonly total?: Value;
  readonly maelstromRules?: boolean;
  readonly requireEvidence?: boolean;
  readonly order?: LineOrder;
  /** What the file is called in the verdict and in errors; by default the end of its path. */
  readonly name?: string;
  readonly onProgress?: Report;
  /** Gets the summary of an invalid verdict before the search for its proof. */
  readonly onInvalid?: (summary: string) => void;
  /** Gets a sentence about what may be wrong with a session's file. */
  readonly warn?: (note: string) => void;
}

/** Throws Error with one sentence when the file or the model cannot be used. */
export async function checkFile(
  path: string,
  options: CheckOptions,
): Promise<Checked & { model: ModelName }> {
  const { time, memory, name = basename(path) } = options;
  const named = options.model as ModelName | undefined;
  if (options.total !== undefined && named !== "bank") throw new Error("--total is for the model bank.");
  const deadline = performance.now() + time;
  const limits = { states: Math.floor(memory / stateBytes), isTimeUp: () => performance.now() >= deadline };
  const read = isSession(path)
    ? await readSession(path, named, options)
    : await readHistory(path, name, options, limits);
  if (read === null) {
    const late = `The time was up before ${name} had been read: raise --time.`;
    if (named === undefined) throw new Error(late);
    return { name, model: named, verdict: verdictsOf(named, 0).unknown(late), history: [], faults: [] };
  }
  const { history, faults, timedFaults } = read;
  const model = named ?? guessedModel(name, history);
  const guess = named === undefined ? [`The model ${model} was guessed from the operations.`] : [];
  await options.onProgress?.({ words: `Checking ${plural(history.length, "operation")}`, share: null });
  try {
    const verdict = judge(model, { ...read, notes: [...guess, ...read.notes] }, options, limits);
    return { name, model, history, faults, timedFaults, verdict };
  } catch (error) {
    throw new Error([`${name}: ${messageOf(error)}`, ...guess].join(" "), { cause: error });
  }
}

/** As `checkFile`, under a user's model. */
export async function checkFileUnder(model: OwnModel, path: string, options: CheckOptions): Promise<Checked> {
  const { time, memory, name = basename(path) } = options;
  if (isSession(path))
    throw new Error(
      `${path} is a recording: for a model of your own, name the folder of the run, or its history.jsonl.`,
    );
  const deadline = performance.now() + time;
  const limits = { states: Math.floor(memory / stateBytes), isTimeUp: () => performance.now() >= deadline };
  const read = await readHistory(path, name, options, limits);
  if (read === null) throw new Error(`The time was up before ${name} had been read: raise --time.`);
  const { history, faults, timedFaults, notes } = read;
  return {
    name,
    history,
    faults,
    timedFaults,
    verdict: withNotes(model.judge(history, limits, { faults, allowsGaps: !options.requireEvidence }), notes),
  };
}

const functionsShown = 10;

function guessedModel(name: string, history: History): ModelName {
  const model = guessModel(history);
  if (model !== null) return model;
  const functions = functionsOf(history).map((f) => inShort(f));
  const shown =
    functions.length > functionsShown ? [...functions.slice(0, functionsShown), "others"] : functions;
  throw new Error(
    `No model was found for the operations of ${name}, which are ${listed(shown)}: choose one, to see which names it understands.`,
  );
}

/** The verdict, with hints at options that would change it. */
function judge(model: ModelName, read: Read, options: CheckOptions, limits: Limits): Verdict {
  const { initial, total, maelstromRules, consistencyModels: consistency } = options;
  const { history, notes, faults, leftOut = [], limit } = read;
  // A recording with gaps may take the verdict back.
  const given = {
    initial,
    total,
    consistency,
    maelstromRules,
    faults,
    allowsGaps: !options.requireEvidence,
    onInvalid: limit ? undefined : options.onInvalid,
  };
  const found = checkModel(model, history, limits, given);
  const verdict = withoutKeys(limit?.(found) ?? found, leftOut);
  const isStricter =
    found.verdict !== "valid" &&
    !maelstromRules &&
    Object.hasOwn(workloads, model) &&
    !isCycleOfElle(model, found) &&
    passesMaelstrom(model, history, limits, given);
  const likely = initial === undefined ? likelyInitial(model, history, verdict, limits) : null;
  const hints = [
    ...(isStricter ? [stricterThanMaelstrom] : []),
    ...(likely === null ? [] : [adviseInitial(likely)]),
    ...(initial === undefined ? weakerModel(model, history, verdict, limits) : []),
    ...(consistency === undefined || takesConsistency(model, history) ? [] : [consistencyIgnored]),
  ];
  const all = [...(verdict.notes ?? []), ...notes, ...hints];
  return all.length === 0 ? verdict : { ...verdict, notes: all };
}

const takesConsistency = (model: string, history: History) =>
  model.startsWith("txn-") || (model === "list-append" && history.some(isTransaction));

const consistencyIgnored =
  "--consistency-models was ignored: it applies only to the models txn-list-append and txn-rw-register.";

interface Read extends Pick<Checked, "history" | "faults" | "timedFaults"> {
  readonly notes: readonly string[];
  /** Keys that could not be read. */
  readonly leftOut?: readonly string[];
  /** Takes back what a recording with gaps cannot prove. */
  readonly limit?: (found: Verdict) => Verdict;
}

/** A history with keys that could not be checked is not called valid. A violation elsewhere remains a violation. */
function withoutKeys(verdict: Verdict, keys: readonly string[]): Verdict {
  if (keys.length === 0) return verdict;
  const named = keys.length > 3 ? plural(keys.length, "key") : keys.join(", ");
  const why = `${named} could not be checked, because the recording omits the long values there.`;
  if (verdict.verdict !== "valid") return { ...verdict, notes: [...(verdict.notes ?? []), why] };
  return { ...verdict, verdict: "unknown", summary: `All other keys hold, but ${why} ${verdict.summary}` };
}

/** Models that allow stale reads, by the linearizable model of the same object. */
const weakerModels: Partial<Record<ModelName, ModelName>> = {
  counter: "g-counter",
  set: "set-full",
};

function weakerModel(model: ModelName, history: History, { verdict }: Verdict, limits: Limits): string[] {
  const weaker = weakerModels[model];
  if (verdict !== "invalid" || weaker === undefined) return [];
  try {
    if (checkAnswers(weaker, history, limits).verdict !== "valid") return [];
  } catch {
    // The weaker model does not understand every operation of the other one.
    return [];
  }
  return [
    `The model ${model} asks for linearizability. If reads may be stale for a while, as in Maelstrom, the history is valid: check it with --model ${weaker}.`,
  ];
}

function adviseInitial({ value, explains }: LikelyInitial): string {
  const option = `--initial ${typed(value)}`;
  return explains
    ? `Every response is explained if ${inShort(value)} was the initial value. If it was, check the history with ${option}.`
    : `Nobody had written ${inShort(value)} when it was read: if it was there before the first operation, say so with ${option}.`;
}

/** The value as it must be typed in a shell, so that the option means this value again. */
function typed(value: Value): string {
  if (typeof value === "string" && /^[\w.-]+$/.test(value) && givenValue(value) === value) return value;
  const text = canonical(value);
  return /^[\w.-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/** Throws Error with one sentence when the file does not exist. */
function isSession(path: string): boolean {
  const found = statSync(path, { throwIfNoEntry: false });
  const isThere = found !== undefined || path === "-";
  if (!isThere) throw new Error(`There is no file ${path}.`);
  // The file is read twice: first to see what kind it is, then for its contents. A stream can be read only once.
  if (found?.isFile() !== true) {
    throw new Error(`${path} is not a file: save the history to one, and name that.`);
  }
  try {
    return isSqlite(path);
  } catch (cause) {
    throw new Error(`${path} cannot be read: ${messageOf(cause)}.`, { cause });
  }
}

async function readSession(
  path: string,
  model: ModelName | undefined,
  { warn, onProgress }: CheckOptions,
): Promise<Read> {
  if (model === undefined) throw new Error("The model of a recording is not guessed: name one.");
  const { SessionFile } = await import("../sessions/file.ts");
  const { SessionHistory } = await import("../../shared/checks/recorded/session-history.ts");
  const session = SessionFile.open(resolve(path), true, undefined, (step) => void onProgress?.(step));
  try {
    const reader = new SessionHistory(basename(path));
    for (const page of session.pages()) {
      for (const event of page) reader.add(event);
      await onProgress?.({ words: "Reading the recording", share: page.at(-1)!.id / session.last });
    }
    const history = reader.finish(models[model].needsSessions, model);
    const { faults, leftOut } = reader;
    return { history, notes: [], faults, leftOut, limit: (found) => reader.limit(found) };
  } finally {
    // The note may explain a refusal too.
    if (session.note !== null) warn?.(`${basename(path)}: ${session.note}`);
    session.close();
  }
}

/** Null when the time is up. */
async function readHistory(
  path: string,
  name: string,
  { order, onProgress }: CheckOptions,
  limits: Limits,
): Promise<Read | null> {
  const { size: fileBytes } = statSync(path);
  const reader = new HistoryReader(name, order);
  let size = 0;
  for await (const chunk of textOf(path, name)) {
    if (size > 0 && limits.isTimeUp()) return null;
    size += chunk.length;
    reader.push(chunk);
    await onProgress?.({ words: `Reading ${name}`, share: size > fileBytes ? null : size / fileBytes });
  }
  const history = reader.end();
  const { faults, timedFaults } = reader;
  return { history, faults, timedFaults, notes: [...reader.notes, ...lookAlikesIn(history)] };
}

/** Reports texts that look the same but differ, because the verdict may depend on a difference that nobody can see. */
function lookAlikesIn(history: History): string[] {
  const lookAlikes = new LookAlikes();
  for (const { key, input, output } of history) {
    const found = [key, input, output].find((text) => typeof text === "string" && lookAlikes.add(text));
    if (found === undefined) continue;
    return [
      `${inShort(found)} appears in two Unicode forms that look the same, with composed and decomposed accents: they count as different strings.`,
    ];
  }
  return [];
}

/** With the flags that can change the verdict. Limits can: a check that reaches one has none. */
export function commandOf(path: string, flags: CheckOptions & { model: string }): string {
  const {
    model,
    initial,
    total,
    consistencyModels: consistency,
    maelstromRules,
    order,
    time,
    memory,
  } = flags;
  const words = [
    `lightcone check ${shellWord(path)} --model ${shellWord(model)}`,
    consistency !== undefined && `--consistency-models ${consistency.join()}`,
    initial !== undefined && `--initial ${typed(initial)}`,
    total !== undefined && `--total ${typed(total)}`,
    order !== undefined && `--order ${order}`,
    maelstromRules === true && "--maelstrom-rules",
    flags.requireEvidence === true && "--require-evidence",
    time !== usualLimits.time && `--time ${time % 1_000 === 0 ? `${time / 1_000}s` : `${time}ms`}`,
    memory !== usualLimits.memory && `--memory ${Math.ceil(memory / 2 ** 20)}M`,
  ];
  return words.filter(Boolean).join(" ");
}
