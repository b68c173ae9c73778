/**
 * Scenarios and hunts as a window sees them. When a run has ended, it is a session like any other, so the window shows
 * and steps through it like every recording. Only what is particular to a run (its steps, its verdict) is defined here.
 */
import { z } from "zod";
import type { RunVerdict } from "../scenario/run.types.ts";
import type { HuntChecks } from "../text/hunt-checks.ts";
import { type ExperimentResults, experimentSchemas, type ExperimentState } from "./experiment.ts";
import { speedPlanSchema, type SpeedState } from "./speed.ts";

/** "recorded": a lesson of real servers is played from the recording beside its file. */
const worlds = ["simulated", "real", "recorded"] as const;
export type World = (typeof worlds)[number];

/** One scenario file, from the program, from the folder `scenarios` of the lab's data directory, or from a window. */
export interface ScenarioInfo {
  /** The id that commands take: the file name without its ending, or with it for a file from a window. */
  readonly id: string;
  readonly path: string;
  readonly name: string;
  /** Its former names. Absent when it has none. */
  readonly aliases?: readonly string[];
  readonly lesson: number | null;
  readonly hasSlides: boolean;
  /** One line that does not give the answer away. */
  readonly summary: string | null;
  readonly about: string | null;
  /** The cluster and the planned actions in words, shown before the first step. */
  readonly setting: string | null;
  readonly predict: string | null;
  /** Why the file cannot be used, with the line; null when it can be used. */
  readonly error: string | null;
  /** The files of code that it names, as `allowCode` takes them. Absent when it names none. */
  readonly codeFiles?: readonly string[];
  /** Present when its nodes are programs, which cannot be simulated. `codeFiles` then has their command. */
  readonly isOnlyReal?: true;
  /** Present when it has a recording of real servers. */
  readonly isRecorded?: true;
  /** Present when it holds all messages, so that `hand.continue` can open it. */
  readonly isDemonstration?: true;
  /** Present when it has a storm of random faults. */
  readonly hasStorm?: true;
}

/** A step of the scenario that was carried out. */
interface PlayedStep {
  readonly words: string;
  /**
   * Id of the lab's event "step" in the run's session, so that the player can jump to it. Null before the step was
   * reached.
   */
  readonly event: number | null;
}

export interface ScenarioRunState {
  readonly id: string;
  /** Id and name of the scenario. */
  readonly scenario: string;
  readonly name: string;
  readonly setting: string | null;
  readonly predict: string | null;
  /** The scenario's answer to its question, when all its expectations hold. */
  readonly answer: string | null;
  readonly world: World;
  readonly seed: number;
  readonly status: "running" | "over" | "cancelled" | "failed";
  readonly progress: { readonly step: number; readonly of: number; readonly words: string };
  readonly steps: readonly PlayedStep[];
  readonly verdict: RunVerdict | null;
  /**
   * Id of the session that is being recorded while the scenario runs on real processes. Windows can open it and see
   * what happens; it ends with the run. Null otherwise.
   */
  readonly watchable: string | null;
  /** Id of the recording; null until it can be opened. */
  readonly session: string | null;
  readonly traceSha256: string | null;
  /** One sentence when the run failed. */
  readonly error: string | null;
}

export interface HuntFailure {
  readonly seed: number;
  /** The first violated expectation. `found` is what was found instead. */
  readonly words: string;
  readonly found: string;
  /** Sizes before and after minimising; null while minimising goes on. */
  readonly minimised: {
    readonly nodes: readonly [before: number, after: number];
    readonly faults: readonly [before: number, after: number];
    readonly operations: readonly [before: number, after: number];
    readonly path: string;
  } | null;
  /**
   * The recording of the minimised run, and the event in it that proves the violation. Until minimising ends, it is the
   * whole run.
   */
  readonly session: string | null;
  readonly proof: number | null;
  /** True when the run has no verdict: `found` then says why the expectation could not be judged. */
  readonly isUnjudged?: boolean;
  /** In an opened hunt, one failure stands for its group: the number of its failures, and their first seeds. */
  readonly group?: { readonly count: number; readonly seeds: readonly number[] };
  /** In an opened hunt, in place of `session`: the file of the minimised or kept run, for `session.import`. */
  readonly recording?: string;
}

/** What is known of a hunt that was read from the disk. */
export interface OpenedHunt {
  readonly folder: string;
  /** The version that ran it. */
  readonly version: string;
  /** Id of its scenario; null when this lab cannot play its runs again. */
  readonly scenario: string | null;
  /** These count all, also those that are not listed. */
  readonly failures: number;
  readonly groups: number;
  readonly shardsWithGaps: number;
  readonly gaps: readonly {
    readonly shard: { readonly index: number; readonly of: number };
    readonly missing: number;
    /** The missing seeds in words, and the command that runs them. */
    readonly seeds: string;
    readonly command: string;
  }[];
}

/** A hunt in the folder `hunts` of the lab's data directory. */
export interface KeptHunt {
  readonly path: string;
  /** The names of its folder and of its scenario. */
  readonly name: string;
  readonly scenario: string;
  /** In milliseconds since 1970. Absent if the lab has not named the folder. */
  readonly startedAt?: number;
  /** The number of seeds that failed. Absent for a folder of shards, and if the ledger is damaged. */
  readonly failures?: number;
}

export interface HuntState {
  readonly scenario: string;
  readonly from: number;
  readonly to: number;
  readonly status: "running" | "over" | "cancelled" | "failed";
  readonly done: number;
  readonly seedsPerSecond: number;
  readonly failures: readonly HuntFailure[];
  /** For each rare path, the number of runs that reached it. */
  readonly reached: Readonly<Record<string, number>>;
  /** Absent before the first runs have ended, and for a hunt on real processes or of an earlier version. */
  readonly checked?: HuntChecks;
  readonly error: string | null;
  /** Absent for a hunt that this lab runs. */
  readonly opened?: OpenedHunt;
}

const scenario = z.string().min(1).max(200);
const seed = z.number().int().min(0).max(Number.MAX_SAFE_INTEGER);

/** The files of code that the user agrees to run. If one is missing, the lab answers `needs_agreement`. */
export const allowCodeSchema = z.array(z.string().max(10_000)).max(1_000).readonly().optional();
const allowCode = allowCodeSchema;

export const studioSchemas = {
  /** Lists the scenarios that the lab can start. */
  "scenario.list": z.object({}),
  /**
   * Adds a file to the list until the lab ends, in place of an earlier one with this name. `content` is in base64.
   * Returns its id, or null when the file is not a scenario. A scenario with a mistake is refused. Its files of code
   * are looked for beside `path`, or else among the files under `code`, or else in the folder `scenarios` of the lab.
   */
  "scenario.open": z.object({
    name: z.string().min(1).max(1_000),
    content: z.base64(),
    path: z.string().min(1).max(10_000).optional(),
    code: z
      .array(z.object({ name: z.string().min(1).max(200), content: z.base64() }))
      .max(100)
      .optional(),
  }),
  /**
   * Runs a scenario beside the running cluster. Its progress is in the state. Without `world`, it is played from its
   * recording, or else simulated if it can be.
   */
  "scenario.start": z.object({
    scenario,
    world: z.enum(worlds).optional(),
    seed: seed.optional(),
    allowCode,
  }),
  /** Simulates a scenario without showing it, and returns the id of its recording. */
  "scenario.record": z.object({ scenario, seed, allowCode }),
  /** Stops the running scenario. */
  "scenario.cancel": z.object({}),
  /** Tries every seed of the range on simulated clusters and collects failures, until it is cancelled. */
  "hunt.start": z.object({ scenario, from: seed, to: seed, stopAtFirst: z.boolean().optional(), allowCode }),
  /** Stops the running hunt. */
  "hunt.cancel": z.object({}),
  /** Lists the hunts that `hunt.open` can open. */
  "hunt.list": z.object({}),
  /** Loads a hunt into the lab's state. `path` is the folder of a single hunt, of a merged hunt, or of its shards. */
  "hunt.open": z.object({ path: z.string().min(1).max(10_000) }),
  /** Benchmarks clusters of different sizes, which it starts itself. Progress and results are in the state. */
  "speed.start": speedPlanSchema,
  /** Stops the measurement. */
  "speed.cancel": z.object({}),
  ...experimentSchemas,
} as const;

export interface StudioResults extends ExperimentResults {
  "scenario.list": { scenarios: ScenarioInfo[] };
  "scenario.open": { scenario: string | null };
  "scenario.start": { run: string };
  "scenario.record": { session: string };
  "scenario.cancel": Record<string, never>;
  "hunt.start": Record<string, never>;
  "hunt.cancel": Record<string, never>;
  "hunt.list": { hunts: KeptHunt[] };
  "hunt.open": Record<string, never>;
  "speed.start": Record<string, never>;
  "speed.cancel": Record<string, never>;
}

/** The part of the lab's state about scenarios and hunts. */
export interface StudioState {
  readonly run: ScenarioRunState | null;
  readonly hunt: HuntState | null;
  /** Absent before the first experiment. */
  readonly experiment?: ExperimentState;
  /** Absent before the first measurement. */
  readonly speed?: SpeedState;
  /** Absent while the lab watches no file. */
  readonly algorithm?: WatchedFile;
}

/** The file of an algorithm that the user has named. */
export interface WatchedFile {
  readonly path: string;
  /** Of its last text that could be read. */
  readonly sha256: string;
  /** Why it cannot be read now; null when it can. */
  readonly problem: string | null;
}
