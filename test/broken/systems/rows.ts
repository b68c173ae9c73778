/** Turns the rows of the table into cases. */
import { join } from "node:path";
import type { Case, Verdict } from "./case.ts";

/** The mistake with its arguments, or "none"; the verdict; what its reasons must have; what else the run needs. */
type Row<Extra> = readonly [mistake: string, verdict: Verdict, says?: RegExp | undefined, extra?: Extra];

/** Faults at chosen nodes and moments. */
export interface Script {
  readonly name: string;
  readonly loadFor: string;
  readonly steps: readonly object[];
}

interface ProgramRun extends Pick<Case, "shows"> {
  /** Come after the flags of the group, and so replace them. */
  readonly flags?: string;
  /** The verdict with `--maelstrom-rules`, which is a further case. */
  readonly maelstrom?: Verdict;
  /** Plays a scenario on a line of three nodes, instead of the flags. */
  readonly script?: Script;
  /** Whether CI runs it, or judges a recording. By default it runs the cases with faults. */
  readonly isLive?: boolean;
}

interface ServerRun extends Pick<Case, "shows"> {
  readonly script?: Script;
  /** The models that the scenario expects. Without them, it has no `expect`. */
  readonly models?: readonly string[];
  readonly storm?: object;
  readonly loadFor?: string;
}

const programs = join(import.meta.dirname, "../../programs");

const titleOf = (...parts: (string | undefined)[]): string => parts.filter(Boolean).join(", ");

function commandOf(program: string, mistake: string): string[] {
  if (mistake === "none") return [process.execPath, join(programs, `${program}.mjs`)];
  return [process.execPath, join(programs, "wrong", `${program}.mjs`), ...mistake.split(" ")];
}

/**
 * A load without faults ends by a count of operations, so a busy machine meets the same mistakes. A load with faults
 * ends by the clock, as its faults do: requests after the healing could repair what they broke.
 */
const minOperationsOf = (seconds: string, rate: number): number =>
  Math.floor((Number.parseFloat(seconds) * rate * 2) / 3);

function withCount(flags: readonly string[]): readonly string[] {
  if (flags.includes("--nemesis")) return flags;
  const valueOf = (flag: string) => flags[flags.lastIndexOf(flag) + 1]!;
  const count = minOperationsOf(valueOf("--time-limit"), Number(valueOf("--rate")));
  return count > 0 ? [...flags, "--min-operations", String(count)] : flags;
}

/** A file of test/programs under a workload. */
export function program(
  workload: string,
  name: string,
  flags: string,
  rows: readonly Row<ProgramRun>[],
): Case[] {
  return rows.flatMap(
    ([mistake, verdict, says, { flags: more, maelstrom, script, shows, isLive } = {}]): Case[] => {
      const title = titleOf(`${workload}: ${name}`, mistake, more, script?.name);
      const command = commandOf(name, mistake);
      if (script !== undefined) {
        const cluster = { kind: "program", nodes: 3, settings: { command, workload, topology: "line" } };
        const load = { for: script.loadFor, rate: 60 };
        const scenario = { name: title, cluster, load, steps: script.steps, calm: "2s" };
        return [{ title, kind: "program", input: { scenario }, verdict, says, shows }];
      }
      const bin = command.map((word) => `'${word}'`).join(" ");
      const words = ["-w", workload, "--bin", bin, ...withCount(`${flags} ${more ?? ""}`.trim().split(" "))];
      const isRecorded = !(isLive ?? words.includes("--nemesis"));
      const strict: Case = {
        title,
        kind: "program",
        input: { flags: words },
        verdict,
        says,
        shows,
        isRecorded,
      };
      if (maelstrom === undefined) return [strict];
      const input = { flags: [...words, "--maelstrom-rules"] };
      return [
        strict,
        {
          ...strict,
          title: `${title}, --maelstrom-rules`,
          input,
          verdict: maelstrom,
          says: undefined,
          shows: undefined,
        },
      ];
    },
  );
}

/** The server of this folder under a workload, or under a mix of its operations. */
export function server(load: string | Record<string, number>, rows: readonly Row<ServerRun>[]): Case[] {
  const [name, requests] =
    typeof load === "string" ? [load, { workload: load }] : [Object.keys(load).join("+"), { mix: load }];
  return rows.map(([mistake, verdict, says, { script, models, storm, shows, loadFor = "3s" } = {}]) => {
    const title = titleOf(`${name}: server`, mistake, script?.name, storm && "storm", models?.join("+"));
    const minOperations = (script ?? storm) ? undefined : minOperationsOf(loadFor, 30);
    const scenario = {
      name: title,
      cluster: { kind: join(import.meta.dirname, "server/system.yaml"), settings: { mistake } },
      load: { for: script?.loadFor ?? loadFor, minOperations, rate: 30, ...requests },
      steps: script?.steps,
      storm,
      calm: "1s",
      expect: models?.map((model) => ({ check: { model } })),
    };
    return { title, kind: "server", input: { scenario }, verdict, says, shows };
  });
}

interface ApplicationRun extends Pick<Case, "shows" | "prints"> {
  readonly script?: Script;
  /** Tells apart rows with the same mistake and script. */
  readonly name?: string;
  /** Further fields of the load, and of the scenario. */
  readonly load?: object;
  readonly fields?: object;
}

/** An application in a folder beside this file: `system.yaml`, which has the setting `mistake`, and `workload.mjs`. */
export function application(
  folder: string,
  needs: Case["needs"],
  rows: readonly Row<ApplicationRun>[],
): Case[] {
  const pathOf = (file: string): string => join(import.meta.dirname, folder, file);
  return rows.map(([mistake, verdict, says, { script, name, load, fields, shows, prints } = {}]) => {
    const title = titleOf(`application: ${folder}`, mistake, script?.name, name);
    const minOperations = (script ?? load ?? fields) ? undefined : minOperationsOf("2s", 30);
    const scenario = {
      name: title,
      cluster: { kind: pathOf("system.yaml"), settings: { mistake } },
      load: {
        workload: pathOf("workload.mjs"),
        for: script?.loadFor ?? "2s",
        minOperations,
        rate: 30,
        ...load,
      },
      steps: script?.steps,
      calm: 0,
      ...fields,
    };
    return { title, kind: "server", input: { scenario }, verdict, says, shows, prints, needs };
  });
}
