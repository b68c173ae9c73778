/** Reads hunts from the disk for the window: a merged hunt, a plain one, or a folder of shards. Nothing is written. */
import { existsSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import type { HuntFailure, HuntState, KeptHunt } from "../../shared/contract/studio.ts";
import { withoutAbsent } from "../../shared/fields.ts";
import { isOnlyReal } from "../../shared/scenario/only-real.ts";
import { huntsRarePaths, takesRarePaths } from "../../shared/scenario/rare-paths.ts";
import { userPath } from "../files/path.ts";
import { namesIn } from "../files/size.ts";
import { checksIn } from "../hunt/checked.ts";
import { fillCommand, gapSeedsText, unknownScenario } from "../hunt/describe-gap.ts";
import { failedSeedsIn, isShardFolderName, startOfHunt } from "../hunt/hunt-folder.ts";
import { ledgerName, LedgerProblem, type MinimisedFailure, readLedger } from "../hunt/ledger-file.ts";
import type { FoundFailure } from "../scenario/failure/schema.ts";
import { type MergedHunt, mergeLedgers, scenarioOf } from "../hunt/merge.ts";
import { findLedgers } from "../hunt/merged-folder.ts";
import { runFiles } from "../scenario/run-file-names.ts";
import type { Library } from "./library.ts";

/** Every window gets the whole state at every change, so it has at most this many groups, gaps, and seeds of a group. */
const listedMax = 100;
const seedsMax = 12;

/** The hunts in a folder, by name from the last. */
export function keptHunts(parent: string): KeptHunt[] {
  return namesIn(parent)
    .toSorted()
    .toReversed()
    .flatMap((name) => {
      const path = join(parent, name);
      const shard = namesIn(path).find(isShardFolderName) ?? "";
      try {
        const head = readLedger(join(path, shard), { headOnly: true })?.head;
        if (head === undefined) return [];
        const failures = shard === "" ? failedSeedsIn(path) : undefined;
        return [
          {
            path,
            name,
            scenario: head.hunt.name,
            ...withoutAbsent({ startedAt: startOfHunt(name), failures }),
          },
        ];
      } catch (error) {
        if (error instanceof LedgerProblem) return [];
        throw error;
      }
    });
}

/** A failure without its session. */
export function shownFailure(
  { seed, verdict, words, found }: FoundFailure,
  small: MinimisedFailure | null,
): HuntFailure {
  const failure = {
    seed,
    words,
    found,
    ...(verdict === "unknown" && { isUnjudged: true }),
    session: null,
    proof: small?.proof ?? null,
  };
  if (small === null) return { ...failure, minimised: null };
  const { before, after, folder } = small;
  return {
    ...failure,
    minimised: {
      nodes: [before.nodes, after.nodes],
      faults: [before.faults, after.faults],
      operations: [before.operations, after.operations],
      path: join(folder, runFiles.scenario),
    },
  };
}

/** Throws LabError. The hunt's scenario is added to the library, if this `version` can play its runs again. */
export function openHunt(typed: string, library: Library, version: string): HuntState {
  const path = resolve(userPath(typed));
  const folder = basename(path) === ledgerName ? resolve(path, "..") : path;
  const ledgers = findLedgers([folder]);
  const merged = mergeLedgers(ledgers);
  const { hunt, origin, done, reached, groups, gaps } = merged;
  const checked = checksIn(merged.batches);
  const copy = join(folder, runFiles.scenario);
  const file = existsSync(copy) ? copy : (origin?.file ?? unknownScenario);
  return {
    scenario: hunt.name,
    from: hunt.from,
    to: hunt.to,
    done,
    reached,
    ...(checked && { checked }),
    status: "over",
    seedsPerSecond: 0,
    error: null,
    failures: groups.slice(0, listedMax).map(({ seeds, example, minimised, kept }) => {
      const run = minimised?.folder ?? kept;
      return {
        ...shownFailure(example, minimised?.real?.hasRun === false ? null : minimised),
        group: { count: seeds.length, seeds: seeds.slice(0, seedsMax) },
        ...(run !== undefined && { recording: join(run, runFiles.session) }),
      };
    }),
    opened: {
      folder,
      version: hunt.version,
      scenario:
        hunt.version === version
          ? playable(merged, library, join(ledgers[0]!.folder, runFiles.scenario))
          : null,
      failures: merged.failures.length,
      groups: groups.length,
      shardsWithGaps: gaps.length,
      gaps: gaps.slice(0, listedMax).map((gap) => ({
        shard: gap.shard,
        missing: gap.missing,
        seeds: gapSeedsText(gap),
        command: fillCommand(merged, gap, file),
      })),
    },
  };
}

/** A single run of a lesson takes no rare paths, so it would be another run than the hunt's. The hunt's copy of a
 * user's algorithm lies beside `path`. */
function playable(merged: MergedHunt, library: Library, path: string): string | null {
  const scenario = scenarioOf(merged);
  if (scenario === null || isOnlyReal(scenario.cluster)) return null;
  if (takesRarePaths(scenario) !== huntsRarePaths(scenario)) return null;
  return library.open("opened-hunt.yaml", Buffer.from(merged.origin!.text), merged.origin!.source && path);
}
