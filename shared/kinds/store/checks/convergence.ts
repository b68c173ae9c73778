/**
 * Eventual convergence: when writing has stopped and every message has arrived, the replicas of a key are equal.
 *
 * Equal means the same versions, by dot and by value. Two replicas with equal values under different dots have not
 * converged: the next write would overwrite one and not the other.
 *
 * Replicas do not forget a tombstone at the same instant (see replication/purge). So a replica that has
 * forgotten a tombstone agrees with one that still holds it. A replica that never got it does not.
 */
import { type Dot, formatDot } from "../../../clock/dotted.ts";
import type { VectorClock } from "../../../clock/vector-clock.ts";
import { plural } from "../../../text/phrases.ts";
import { inShort } from "../../../checks/value.ts";
import type { Verdict } from "../../../checks/types.ts";
import { verdictsOf } from "../../../checks/describe.ts";

/** The versions of one key on one replica at the end. A null value is a tombstone. */
export interface FinalState {
  readonly node: string;
  readonly keys: readonly (readonly [key: string, state: FinalKey])[];
}

interface FinalKey {
  readonly versions: readonly FinalVersion[];
  /** All writes of the key that the replica has seen; absent when that is not known. */
  readonly context?: VectorClock;
}

interface FinalVersion {
  readonly dot: Dot;
  readonly value: string | null;
}

/**
 * `replicas` says which nodes should hold a key; when absent, all given nodes. A replica whose state is not given is
 * not compared, because it does not run. The counter-example has no operations, only sentences.
 */
export function checkConvergence(
  states: readonly FinalState[],
  replicas?: (key: string) => readonly string[],
  hasForgotten: (node: string, key: string, dot: Dot) => boolean = () => false,
): Verdict {
  const byNode = new Map(states.map(({ node, keys }) => [node, new Map(keys)]));
  const keys = new Set(states.flatMap((state) => state.keys.map(([key]) => key)));
  const verdicts = verdictsOf("convergence", keys.size);
  let compared = 0;
  for (const key of [...keys].sort()) {
    const wanted = replicas?.(key) ?? [...byNode.keys()];
    const holders = wanted.filter((node) => byNode.has(node));
    const versions = holders.map((node) => byNode.get(node)!.get(key)?.versions ?? []);
    if (holders.length > 1) compared += 1;
    const empty = holders.filter((_, index) => versions[index]!.length === 0);
    const counts = ({ dot, value }: FinalVersion) =>
      value !== null || !empty.some((node) => hasForgotten(node, key, dot));
    const prints = versions.map((held) => fingerprint(held.filter(counts)));
    const other = prints.findIndex((print) => print !== prints[0]);
    if (other < 0) continue;
    return verdicts.invalid(
      `Replicas of ${key} differ at the end.`,
      [],
      [0, other].map((index) => `${holders[index]} holds ${describeVersions(versions[index]!)} for ${key}.`),
    );
  }
  if (compared === 0) {
    return verdicts.unknown("No key has two replicas that run, so there is nothing to compare.");
  }
  return verdicts.valid(`All replicas agree on ${plural(keys.size, "key")}.`);
}

const fingerprint = (versions: readonly FinalVersion[]) =>
  versions
    .map(({ dot, value }) => `${formatDot(dot)}=${JSON.stringify(value)}`)
    .sort()
    .join();

const describeVersions = (versions: readonly FinalVersion[]) =>
  versions.length === 0
    ? "nothing"
    : versions
        .map(({ dot, value }) => `${value === null ? "a tombstone" : inShort(value)} (${formatDot(dot)})`)
        .join(" and ");
