/**
 * Merges the ledgers of a hunt's shards. The ledgers alone say whether the hunt is complete: an exit code or a job's
 * status does not. A seed that several ledgers have counts once, also when they divide the range differently.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { badInput } from "../../shared/contract/errors.ts";
import { isOnlyReal } from "../../shared/scenario/only-real.ts";
import { parseScenario, ScenarioError } from "../../shared/scenario/parse.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { runFiles } from "../scenario/run-file-names.ts";
import { Coverage, type Span } from "./coverage.ts";
import { type FailureGroup, groupFailures } from "./groups.ts";
import { shardFolder } from "./hunt-folder.ts";
import {
  type FinishedBatch,
  type HuntIdentity,
  type HuntOrigin,
  type LedgerContents,
  runFolderName,
  scenarioHash,
  untestedIn,
} from "./ledger-file.ts";
import type { FoundFailure } from "../scenario/failure/schema.ts";
import { type Saw, sawIn, uncounted } from "./saw.ts";
import { type Shard, shardsMax } from "./seeds.ts";

/** The seeds of one shard that no ledger has. */
export interface Gap {
  readonly shard: Shard;
  readonly missing: number;
  readonly spans: readonly Span[];
  /** The folder of this shard, or a new one for it. */
  readonly folder: string;
  readonly isBegun: boolean;
}

interface MergedGroup extends FailureGroup {
  /** Only on real processes: the folder of the example's run, if a shard has kept it. */
  readonly kept?: string;
}

export interface MergedHunt {
  /** `shard.of` is the number of shards by which the gaps are named. */
  readonly hunt: HuntIdentity;
  readonly origin: HuntOrigin | undefined;
  readonly total: number;
  readonly done: number;
  /** Number of runs that repeated a seed. */
  readonly repeated: number;
  /** No two have a seed in common. */
  readonly batches: FinishedBatch[];
  /** Number of runs that reached each rare path. A batch that repeats some of its seeds is left out. */
  readonly reached: Readonly<Record<string, number>>;
  /** Number of runs on real processes that held although none of their faults tested anything. */
  readonly untested: number;
  readonly saw: Saw | null;
  /** In the order of their seeds. */
  readonly failures: readonly FoundFailure[];
  readonly groups: readonly MergedGroup[];
  readonly gaps: readonly Gap[];
}

/** `ledgers` is not empty. Throws LabError when they are of different hunts. */
export function mergeLedgers(ledgers: readonly LedgerContents[]): MergedHunt {
  const first = ledgers[0]!;
  for (const ledger of ledgers) assertSameHunt(first, ledger);
  const hunt = { ...first.head.hunt, shard: { index: 1, of: commonShardCount(ledgers) } };
  const coverage = new Coverage(hunt.shard.of);
  const batches = ledgers.flatMap((ledger) => newBatches(ledger, coverage, hunt.shard.of));
  const reached: Record<string, number> = {};
  for (const batch of batches)
    for (const [path, runs] of Object.entries(batch.reached)) reached[path] = (reached[path] ?? 0) + runs;
  const bySeed = new Map(ledgers.flatMap((ledger) => [...ledger.failures]));
  const failures = [...bySeed.values()].toSorted((a, b) => a.seed - b.seed);
  const minimised = ledgers
    .flatMap((ledger) => [...ledger.minimised.values()])
    .filter(({ folder }) => existsSync(join(folder, runFiles.session)));
  const origins = ledgers
    .flatMap(({ head }) => head.origin ?? [])
    .filter(({ text, source }) => scenarioHash(text, source) === hunt.scenario);
  const origin = origins.find(({ array }) => array !== undefined) ?? origins[0];
  const cluster = scenarioOf({ origin })?.cluster;
  const groups = groupFailures(failures, minimised, cluster);
  const done = runsOf(batches);
  return {
    hunt,
    origin,
    total: hunt.to - hunt.from + 1,
    done,
    repeated: runsOf(ledgers.flatMap((ledger) => ledger.batches)) - done,
    batches,
    reached,
    untested: untestedIn(batches),
    saw: sawIn(batches),
    failures,
    groups:
      cluster !== undefined && isOnlyReal(cluster) ? groups.map((group) => withKept(group, ledgers)) : groups,
    gaps: gapsOf(ledgers, hunt, coverage),
  };
}

/** A real run cannot be repeated, so one that was kept becomes the example: the minimised one, or else the first. */
function withKept(group: FailureGroup, ledgers: readonly LedgerContents[]): MergedGroup {
  for (const seed of group.minimised === null ? group.seeds : [group.minimised.seed])
    for (const { folder, failures } of ledgers) {
      const [example, kept] = [failures.get(seed), join(folder, runFolderName(seed))];
      if (example !== undefined && existsSync(join(kept, runFiles.run))) return { ...group, example, kept };
    }
  return group;
}

/** Null when the ledgers do not have the scenario, or when this version cannot read it. */
export function scenarioOf({ origin }: Pick<MergedHunt, "origin">): Scenario | null {
  try {
    return origin === undefined ? null : parseScenario(origin.text, origin.file);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

const runsOf = (batches: readonly FinishedBatch[]) => batches.reduce((sum, { runs }) => sum + runs, 0);

function assertSameHunt(one: LedgerContents, other: LedgerContents): void {
  const [a, b] = [one.head.hunt, other.head.hunt];
  const refuse = (how: string): never => {
    throw badInput(
      `${one.folder} and ${other.folder} are not shards of one hunt (${how}): name only folders of the same hunt.`,
    );
  };
  if (a.scenario !== b.scenario)
    refuse(
      a.name === b.name ? `two texts of the scenario "${a.name}"` : `scenarios "${a.name}" and "${b.name}"`,
    );
  if (a.version !== b.version) refuse(`Lightcone ${a.version} and ${b.version}`);
  if (a.code !== b.code) refuse("two versions of the code that the scenario runs");
  if (a.from !== b.from || a.to !== b.to) refuse(`seeds ${a.from}..${a.to} and ${b.from}..${b.to}`);
}

const commonDivisor = (a: number, b: number): number => (b === 0 ? a : commonDivisor(b, a % b));

/** The least common multiple: each shard of that many lies within one shard of every ledger. */
function commonShardCount(ledgers: readonly LedgerContents[]): number {
  const counts = [...new Set(ledgers.map(({ head }) => head.hunt.shard.of))];
  return counts.reduce((common, count) => {
    const multiple = (common / commonDivisor(common, count)) * count;
    if (multiple <= shardsMax) return multiple;
    throw badInput(
      `These hunts were divided in too many ways (into ${counts.join(", ")} shards): merge only hunts with the same number of shards.`,
    );
  });
}

/** The ledger's batches without the seeds that are covered already. */
function newBatches({ head, batches }: LedgerContents, coverage: Coverage, of: number): FinishedBatch[] {
  return batches.flatMap((batch) => {
    const { first, last, step = head.hunt.shard.of } = batch;
    const added = coverage.add(first, last, step);
    if (coverage.countOf(added) === batch.runs) return [{ ...batch, step }];
    return added.map((span, at) => ({
      first: span[0],
      last: span[1],
      step: of,
      runs: coverage.countOf([span]),
      reached: {},
      ...(at === 0 && batch.saw && { saw: uncounted(batch.saw) }),
    }));
  });
}

function gapsOf(ledgers: readonly LedgerContents[], hunt: HuntIdentity, coverage: Coverage): Gap[] {
  const { of } = hunt.shard;
  const begun = new Map(
    ledgers
      .filter(({ head }) => head.kind === "hunt" && head.hunt.shard.of === of)
      .map(({ head, folder }) => [head.hunt.shard.index, folder]),
  );
  const neighbour = ledgers.find(({ head }) => head.kind === "hunt") ?? ledgers[0]!;
  const gaps: Gap[] = [];
  for (let index = 1; index <= of; index++) {
    const shard = { index, of };
    const spans = coverage.missing(shard, hunt.from, hunt.to);
    if (spans.length === 0) continue;
    const folder = begun.get(index) ?? shardFolder(join(neighbour.folder, ".."), shard);
    gaps.push({ shard, missing: coverage.countOf(spans), spans, folder, isBegun: begun.has(index) });
  }
  return gaps;
}
