/**
 * The check of linearizability beside Porcupine, on the histories that come with it. PORCUPINE names a checkout of
 * github.com/anishathalye/porcupine that holds its compiled tests as porcupine.test.
 *
 * All figures are processor time without the start of the process, and each is compared with Porcupine's for the same
 * history. Porcupine makes no proof, and has no compiler to warm up.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { skipped } from "../skipped.ts";
import { type HistoryFile, processorMs, read, untilVerdict, withProof } from "./check-timing.ts";
import { median, report } from "./report.ts";

const binary = "porcupine.test";
/** Each figure is the average of as many runs as fill this time. */
const measuredMs = 50;
const warmUpMs = 3000;

interface Case extends HistoryFile {
  /** The name of Porcupine's test and benchmark, without "Test" or "Benchmark". */
  readonly name: string;
  /** The verdict that Porcupine must give to pass its test. */
  readonly verdict: string;
}

export function casesIn(checkout: string): readonly Case[] {
  const source = readFileSync(join(checkout, "porcupine_test.go"), "utf8");
  const tests =
    /func Test(\w+)\(t \*testing\.T\) \{\s*check(Kv|Jepsen)\(t, "?([\w-]+)"?, (true|false)(?:, true)?\)/g;
  return [...source.matchAll(tests)].map(([, name, set, id, isValid]) => ({
    name: name!,
    verdict: isValid === "true" ? "valid" : "invalid",
    model: set === "Kv" ? "kv-append" : "register-cas",
    path: join(
      checkout,
      "test_data",
      set === "Kv" ? `kv/${id}.txt` : `jepsen/etcd_${id!.padStart(3, "0")}.log`,
    ),
  }));
}

/** Milliseconds of processor time for one process. It gets one thread, because idle ones would only add to its time. */
function runPorcupine(checkout: string, ...words: readonly string[]): number {
  const timed = ["-c", 'TIMEFORMAT="%3U %3S"; time "$@"', "bash", `./${binary}`, ...words];
  const env = { ...process.env, GOMAXPROCS: "1", LC_ALL: "C" };
  const { status, stdout, stderr } = spawnSync("bash", timed, { cwd: checkout, env, encoding: "utf8" });
  if (status !== 0) throw new Error(`${binary} ${words.join(" ")} failed: ${stdout}${stderr}`);
  const [user, system] = stderr.trim().split(/\s+/).slice(-2).map(Number);
  return 1000 * (user! + system!);
}

/** Two processes that differ only in their number of runs: the difference has no start in it. */
function porcupineMs(timeOf: (runs: number) => number): number {
  const base = timeOf(2);
  for (let runs = 2; ;) {
    const ms = timeOf(2 + runs) - base;
    if (ms >= measuredMs) return ms / runs;
    runs = Math.ceil(runs * Math.min(30, (1.5 * measuredMs) / Math.max(ms, 1)));
  }
}

/** The median of three averages, because the first may pay for compiling and collecting after the previous work. */
const warmMs = (work: () => unknown) => median([1, 2, 3].map(() => processorMs(work, measuredMs)));

/** For each way of measuring: Lightcone's time and Porcupine's. */
function measure(checkout: string, each: Case) {
  const { name } = each;
  const history = read(each);
  const check = porcupineMs((runs) =>
    runPorcupine(checkout, "-test.run=^$", `-test.bench=^Benchmark${name}$`, `-test.benchtime=${runs}x`),
  );
  const whole = porcupineMs((runs) =>
    runPorcupine(checkout, `-test.run=^Test${name}$`, `-test.count=${runs}`),
  );
  const cold = execFileSync(process.execPath, [
    join(import.meta.dirname, "check-timing.ts"),
    JSON.stringify(each),
  ]);
  return {
    warm: [warmMs(() => untilVerdict(each, history)), check],
    "warm-read": [warmMs(() => untilVerdict(each, read(each))), whole],
    "warm-proof": [warmMs(() => withProof(each, history)), check],
    "cold-read": [Number(cold.toString()), whole],
  } as const;
}

const ways = {
  warm: "until the verdict, after a warm-up; neither reads the file",
  "warm-read": "until the verdict, after a warm-up; both read and parse the file",
  "warm-proof": "with Lightcone's proof, after a warm-up; neither reads the file",
  "cold-read": "until the verdict, as the first check of a new process; both read and parse the file",
};

const rounded = (ms: number) => Number(ms.toPrecision(3));

function reportSet(checkout: string, set: string, cases: readonly Case[]): void {
  const differing = cases.filter((each) => untilVerdict(each, read(each)) !== each.verdict);
  processorMs(() => cases.map((each) => withProof(each, read(each))), warmUpMs);
  const measured = cases.map((each) => ({ file: basename(each.path), times: measure(checkout, each) }));
  for (const way of Object.keys(ways) as (keyof typeof ways)[]) {
    const rows = measured.map(
      ({
        file,
        times: {
          [way]: [own, peer],
        },
      }) => ({ file, own, peer, ratio: own / peer }),
    );
    const worst = rows.reduce((a, b) => (b.ratio > a.ratio ? b : a));
    report({
      bench: `check-porcupine-${set}-${way}`,
      value: worst.ratio,
      unit: "times Porcupine's processor time, on the worst history",
      target: 1,
      better: "lower",
      detail: {
        measured: ways[way],
        histories: rows.length,
        overTarget: rows.filter(({ ratio }) => ratio > 1).length,
        worst: { file: worst.file, ms: rounded(worst.own), porcupineMs: rounded(worst.peer) },
        medianRatio: rounded(median(rows.map(({ ratio }) => ratio))),
        totalMs: rounded(rows.reduce((sum, { own }) => sum + own, 0)),
        porcupineTotalMs: rounded(rows.reduce((sum, { peer }) => sum + peer, 0)),
        sameVerdicts: rows.length - differing.length,
      },
    });
  }
  if (differing.length > 0)
    throw new Error(`The verdicts differ on ${differing.map(({ path }) => path).join(", ")}.`);
}

export async function checkPorcupine(): Promise<void> {
  const named = process.env["PORCUPINE"] ?? "";
  const missing =
    named === ""
      ? `PORCUPINE does not name a checkout of Porcupine with its compiled tests (${binary})`
      : `there is no ${join(named, binary)}, the compiled tests of Porcupine`;
  if (skipped(named === "" || !existsSync(join(named, binary)), `check-porcupine, because ${missing}`))
    return;
  const checkout = resolve(named);
  const cases = casesIn(checkout);
  for (const [set, model] of [
    ["kv", "kv-append"],
    ["etcd", "register-cas"],
  ] as const) {
    const ofSet = cases.filter((each) => each.model === model);
    if (ofSet.length === 0) throw new Error(`The tests in ${named} name no ${set} history.`);
    reportSet(checkout, set, ofSet);
  }
}
