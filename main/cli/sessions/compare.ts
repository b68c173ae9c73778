/** `lightcone compare`: the differences between two runs, step by step. With `--with`, see ./compare-settings.ts. */
import { Command, Option } from "commander";
import { finish } from "../../../shared/work.ts";
import {
  type Both,
  compareRuns,
  type Comparison,
  type DifferenceKind,
  differenceKinds,
  isStep,
  type Row,
  sides,
  summaryOf,
} from "../../../shared/trace/compare/comparison.ts";
import type { Change } from "../../../shared/trace/compare/likeness.ts";
import { type PairedRun, pairs } from "../../../shared/trace/compare/pairs.ts";
import { badInput } from "../../../shared/contract/errors.ts";
import { sideBySideLines } from "../../../shared/report/side-by-side/lines.ts";
import { twoRunsTable } from "../../../shared/report/side-by-side/tables.ts";
import { takesRarePaths } from "../../../shared/scenario/rare-paths.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { sentenceOf } from "../../../shared/trace/words/sentences.ts";
import { nativeHasher } from "../../scenario/native-hasher.ts";
import { Library } from "../../studio/library.ts";
import { print, printJson } from "../../terminal/print.ts";
import { compareSettings, type SettingsFlags } from "./compare-settings.ts";
import { withRecorded } from "./recorded.ts";
import { refusing } from "../refuse.ts";
import { shippedScenarios } from "../run/scenario-path.ts";
import { sessionPath } from "./session-path.ts";
import { wholeNumber } from "../typed-values.ts";
import { typedPath } from "../arguments.ts";

interface CompareFlags extends SettingsFlags {
  readonly pair?: string;
  readonly kind?: DifferenceKind;
  readonly background?: boolean;
  readonly limit: number;
}

interface Run {
  readonly title: string;
  /** The name of its session, where the title is a path. */
  readonly name?: string;
  readonly eventLog: EventLog;
}

export function compareCommand(version: string): Command {
  return new Command("compare")
    .argument(
      "[left]",
      "a recording (.lightcone), or the folder of a run; for --with also a scenario",
      typedPath,
    )
    .argument("[right]", "the run to compare it with", typedPath)
    .addOption(
      new Option("--pair <name>", "simulate and compare a pair that comes with Lightcone").choices(
        pairs.map(({ id }) => id),
      ),
    )
    .addOption(new Option("--kind <kind>", "only differences of this kind").choices(differenceKinds))
    .option("--background", "also compare probes, rumours and housekeeping")
    .option("--limit <count>", "the maximum number of differences to print", wholeNumber(0), 50)
    .addOption(
      new Option(
        "--with <setting>",
        "simulate the same requests and faults with this setting too, such as r=1,w=1; up to three times",
      )
        .argParser((setting, before: readonly string[] | undefined) => [...(before ?? []), setting])
        .conflicts(["pair", "kind", "background", "limit"]),
    )
    .option(
      "--seeds <count>",
      "for --with: the number of runs of each setting (default: 5)",
      wholeNumber(1, 100),
    )
    .option("-o, --output <file>", "for --with: also write the table as a page (.html) or as JSON (.json)")
    .option("--save <dir>", "for --with: write each column as a scenario into this folder")
    .option("--force", "for --with: replace files that exist")
    .option("--json", "print the result as one JSON object")
    .addHelpText(
      "after",
      "\nExit code 0: no difference. 1: the runs differ. 2: they could not be compared.\nWith --with, the exit code is 0 once the table is made.",
    )
    .action(
      refusing(async (left: string | undefined, right: string | undefined, flags: CompareFlags) => {
        if (flags.with !== undefined) {
          if (left === undefined || right !== undefined)
            throw badInput("--with needs one scenario or recording.");
          return compareSettings(left, flags);
        }
        const stray = (["seeds", "output", "save", "force"] as const).find((name) => name in flags);
        if (stray !== undefined) throw badInput(`--${stray} is for a comparison of settings: add --with.`);
        const pair = pairs.find(({ id }) => id === flags.pair);
        if (pair !== undefined && left === undefined)
          report({ left: simulated(pair.left, version), right: simulated(pair.right, version) }, flags);
        else if (pair === undefined && left !== undefined && right !== undefined)
          withRun(left, (one) => withRun(right, (other) => report({ left: one, right: other }, flags)));
        else
          throw badInput(
            "Name either two recordings, or one pair with --pair. To try other settings on one, add --with.",
          );
      }),
    );
}

const withRun = (file: string, use: (run: Run) => void) =>
  withRecorded(sessionPath(file), (eventLog, name) => use({ eventLog, title: file, name }));

function simulated({ title, scenario: id, seed }: PairedRun, version: string): Run {
  const { scenario } = new Library([shippedScenarios]).load(id);
  const buggify = takesRarePaths(scenario);
  const eventLog = EventLog.of(
    simulate({ scenario, seed, version, buggify, hasher: nativeHasher() }).record.events,
  );
  return { title, eventLog };
}

function report(runs: Both<Run>, flags: CompareFlags): void {
  const comparison = finish(
    compareRuns({ left: runs.left.eventLog, right: runs.right.eventLog }, flags.background),
  );
  const wanted = comparison.differences.filter(({ kind }) => kind === (flags.kind ?? kind));
  const differences = wanted.slice(0, flags.limit);
  const more = wanted.length - differences.length;
  process.exitCode = wanted.length === 0 ? 0 : 1;
  const { settings, joined, counts } = comparison;
  if (flags.json)
    return printJson({ settings, joined, counts: Object.fromEntries(counts), differences, more });
  const table = twoRunsTable(runs);
  if (table !== null) print(...sideBySideLines(table), "");
  print(...headOf(runs, comparison));
  for (const [step, rows] of Map.groupBy(differences, (row) => row.step)) {
    const [event] = sides.flatMap((side) => runs[side].eventLog.lab.filter(isStep)[step - 1] ?? []);
    print("", ...(event === undefined ? [] : [sentenceOf(event, runs.left.eventLog)]));
    for (const row of rows) print(...linesOf(runs, row));
  }
  if (more > 0) print("", `${more} more: raise --limit, or choose a --kind.`);
}

const describeChange = ({ field, left, right }: Change) => `${field}: ${left} | ${right}`;

const describeRun = ({ title, name }: Run): string => (name === undefined ? title : `${title}: ${name}`);

const headOf = (runs: Both<Run>, comparison: Comparison): string[] => [
  `< ${describeRun(runs.left)}`,
  `> ${describeRun(runs.right)}`,
  ...comparison.settings.map((change) => `Setting ${describeChange(change)}`),
  summaryOf(comparison),
  ...comparison.counts.map(([kind, number]) => `${String(number).padStart(7)} ${kind}`),
];

const linesOf = (runs: Both<Run>, row: Row): string[] => [
  `  ${[`${row.kind}, ${row.how}`, ...row.changes.map(describeChange)].join("; ")}`,
  ...sides.flatMap((side) => {
    const event = row[side];
    return event === null
      ? []
      : `  ${side === "left" ? "<" : ">"} ${String(event.id).padStart(6)}  ${sentenceOf(event, runs[side].eventLog)}`;
  }),
];
