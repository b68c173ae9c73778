/** A case: a system, perhaps with a mistake, and what the command line must say about it. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { readExplanation } from "../../../main/scenario/run-explanation.ts";
import type { Explanation } from "../../../shared/explain/explanation.ts";
import type { ShippedSystem } from "../../../shared/kinds/system/kind.ts";
import { explanationLines } from "../../../shared/report/explanation-lines.ts";
import type { RunVerdict } from "../../../shared/scenario/run.types.ts";
import { proofIn } from "../../../shared/scenario/verdict-events.ts";
import { cliEntry } from "../../entries.ts";
import { missingAtEnd } from "../../shared/report/ten-lines.ts";
import { firedFileIn } from "./fired.ts";

export type Verdict = "valid" | "invalid" | "unknown";

export interface Case {
  readonly title: string;
  readonly kind: "program" | "server";
  /** The arguments of `lightcone maelstrom test`, or a scenario for `lightcone run`. */
  readonly input: { readonly flags: readonly string[] } | { readonly scenario: object };
  readonly verdict: Verdict;
  /** What the reasons for the verdict must have. */
  readonly says: RegExp | undefined;
  /** What the open rows of the proof must have. */
  readonly shows?: RegExp | undefined;
  /** What the whole output must have, as one line. */
  readonly prints?: RegExp | undefined;
  /** The database that must be installed. */
  readonly needs?: ShippedSystem | undefined;
  /** CI judges a recorded run of it, and does not run it (./recording.ts). */
  readonly isRecorded?: boolean;
}

export interface Outcome {
  readonly status: number | null;
  readonly output: string;
  /** Of a failure. The output leaves a long list of steps to `lightcone why`, which prints this. */
  readonly explanation: Explanation | undefined;
  /** Why the checker of claims refuted sentences of the explanation. */
  readonly refuted: readonly string[];
}

interface Places {
  <T>(job: () => Promise<T>): Promise<T>;
  running: number;
}

/** Runs at most so many jobs at once. The others wait in their order. */
function places(limit: () => number): Places {
  const waiting: (() => void)[] = [];
  const admit = (): void => {
    for (; waiting.length > 0 && take.running < limit(); take.running++) waiting.shift()!();
  };
  async function take<T>(job: () => Promise<T>): Promise<T> {
    await new Promise<void>((begin) => {
      waiting.push(begin);
      admit();
    });
    return job().finally(() => {
      take.running--;
      admit();
    });
  }
  take.running = 0;
  return take;
}

/** Runs mostly wait, so this many fit on two cores. With more, requests come near their timeouts. */
export const placesOf = {
  program: places(() => 4),
  server: places((): number => (placesOf.program.running === 0 ? 3 : 2)),
};

/** Linux shares the processor among sessions, and each node has its own. Labs in one session would starve. */
const detached = process.platform === "linux";

const limitMs = 150_000;

const verdicts = {
  valid: { status: 0, line: /^verdict: (valid|holds)$/m },
  invalid: { status: 1, line: /^verdict: (invalid|violated)$/m },
  unknown: { status: 2, line: /^verdict: unknown$/m },
};

/** Waits for a place, runs the built command line in `cwd`, and leaves the run in its folder `run`. */
export const play = ({ kind, input }: Case, cwd: string, seed = 1): Promise<Outcome> =>
  placesOf[kind](() => run(input, cwd, seed));

async function run(input: Case["input"], cwd: string, seed: number): Promise<Outcome> {
  if ("scenario" in input) writeFileSync(join(cwd, "scenario.yaml"), JSON.stringify(input.scenario, null, 2));
  const common = ["--seed", String(seed), "--out", "run"];
  const words =
    "flags" in input ? ["maelstrom", "test", ...input.flags] : ["run", "scenario.yaml", "--allow-code"];
  const env = { ...process.env, FIRED_FILE: firedFileIn(cwd) };
  const child = spawn(process.execPath, [cliEntry, ...words, ...common], {
    cwd,
    env,
    detached,
    timeout: limitMs,
  });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  const explanation = existsSync(join(cwd, "run/run.json")) ? readExplanation(join(cwd, "run")) : undefined;
  return { status: child.exitCode, output: stderr + stdout, explanation, refuted: refutedIn(verdictIn(cwd)) };
}

function verdictIn(cwd: string): Partial<RunVerdict> {
  const file = join(cwd, "run/verdict.json");
  return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as RunVerdict) : {};
}

export function refutedIn({ results = [] }: Partial<RunVerdict>): string[] {
  return results
    .flatMap((result) => proofIn(result) ?? [])
    .flatMap(({ claims, text }) => claims?.failed ?? `No claim was tested: ${text}`);
}

const listOfSteps = /^These are .*\n(?:[ *].*\n)*/gm;

const rowsIn = (output: string): string =>
  (output.match(listOfSteps) ?? []).join(" ").replaceAll(/\s+/g, " ");

/**
 * The finding, its red rows, the results and the notes, as one line. The other rows, the figures and the evidence name
 * every node, so they do not count.
 */
function reasonsIn(output: string): string {
  return output
    .replaceAll(/^(?=\S.*\n(?: .*\n)*\nThese are )/gm, " ")
    .replaceAll(listOfSteps, (list) => list.replaceAll(/^[^*].*\n/gm, "").replaceAll(/^\* +\S+ s/gm, " *"))
    .replaceAll(/^(operations|messages|evidence|proof|latency|errors|warning) .*\n( .*\n)*/gm, "")
    .split("\n")
    .filter((line) => /^(\s|note|holds|violated|unknown)/.test(line))
    .join(" ")
    .replaceAll(/\s+/g, " ");
}

/** How an outcome differs from what its case wants, if it does. */
export function complaintAbout(
  { verdict, says, shows, prints }: Case,
  { status, output, explanation, refuted }: Outcome,
): string | undefined {
  const wanted = verdicts[verdict];
  if (status !== wanted.status || !wanted.line.test(output)) {
    return `The verdict must be ${verdict}, but the exit code is ${status}.`;
  }
  // The report leaves such a sentence out, but that is only the safety net.
  if (refuted.length > 0) return `The explanation made claims that fail: ${refuted.join("; ")}`;
  const missing = missingAtEnd(output, explanation?.answer);
  if (missing.length > 0) return `The last ten lines lack ${missing.join(", ")}.`;
  const proof = explanation === undefined ? "" : `${explanationLines(explanation).join("\n")}\n\n`;
  if (shows?.test(rowsIn(proof)) === false) return `The steps must match ${shows}.`;
  if (prints?.test(output.replaceAll(/\s+/g, " ")) === false) return `The output must match ${prints}.`;
  return says?.test(reasonsIn(proof + output)) === false ? `The reasons must match ${says}.` : undefined;
}
