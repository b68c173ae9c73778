/**
 * No acknowledged write is lost: at the end, each is on some replica, or was overwritten by a write that had seen it.
 *
 * Comparing final values is not enough. With concurrent versions a write may rightly be gone, but only when a write
 * that had seen it replaced it, and then that write (or its own replacement) must be there. The context of a replica is
 * no excuse either: a bug that drops a version but keeps its dot as "seen" is exactly what this check looks for. A
 * write with an unknown outcome may be missing, but it may also have overwritten others. If it was sent without a
 * context and never answered, nobody knows which ones it replaced, and the verdict on those is unknown.
 */
import type { VectorClock } from "../../../clock/vector-clock.ts";
import { type Dot, formatDot, isSeen, parseDot } from "../../../clock/dotted.ts";
import { asSentence, plural } from "../../../text/phrases.ts";
import type { FinalState } from "./convergence.ts";
import { inShort, type Value } from "../../../checks/value.ts";
import type { Operation, Verdict } from "../../../checks/types.ts";
import { asked, did, type Verdicts, verdictsOf } from "../../../checks/describe.ts";

/** What a client knows about one of its puts or deletes. */
export interface WrittenVersion {
  readonly operation: Operation;
  /** `node:counter` from the reply; null when no reply came. */
  readonly dot: string | null;
  /**
   * The versions that this write overwrote: the context that was sent with it, or else the context of its reply. Null
   * when neither is known. If such a write is there at the end, it may have overwritten any version that its holders
   * have seen.
   */
  readonly overwrote: VectorClock | null;
  /** For a put: the dots of the versions that its other attempts made. The write is there if one of them is. */
  readonly twins?: readonly string[];
}

/**
 * `writes`: every put and delete of the run; failed ones may be left out. `states`: the states of the nodes that run at
 * the end.
 */
export function checkDurability(writes: readonly WrittenVersion[], states: readonly FinalState[]): Verdict {
  const verdicts = verdictsOf("durability", writes.length);
  const acknowledged = writes.filter(({ operation }) => operation.outcome === "ok");
  if (states.length === 0) return verdicts.unknown("No replica runs at the end, so nothing can be found.");
  const twins = withOneDot(acknowledged);
  if (twins !== null) return reused(verdicts, twins);
  let doubtful: WrittenVersion | null = null;
  for (const { write, ofKey, fate, alive } of missing(writes, states)) {
    if (fate === "returned") return returned(verdicts, write, ofKey, alive!);
    if (fate === "lost") return lost(verdicts, write, ofKey, states);
    doubtful ??= write;
  }
  if (doubtful !== null) {
    return verdicts.unknown(
      asSentence(
        `${did(doubtful.operation)} and is gone; a write that was sent without a context and never answered may have overwritten it, or it is lost`,
      ),
    );
  }
  const silent = acknowledged.filter(({ dot }) => dot === null).length;
  if (silent > 0) {
    return verdicts.unknown(
      `${plural(silent, "acknowledged write")} came back without a dot, so durability cannot be checked.`,
    );
  }
  return verdicts.valid(
    `All ${plural(acknowledged.length, "acknowledged write")} are there or were overwritten.`,
  );
}

/** The acknowledged puts that are lost or in doubt, and the deletes that are undone. */
export const missingWrites = (
  writes: readonly WrittenVersion[],
  states: readonly FinalState[],
): Missing[] => [...missing(writes, states)];

interface Missing {
  readonly write: WrittenVersion;
  readonly ofKey: readonly WrittenVersion[];
  /**
   * "doubtful": an unanswered write may have overwritten the version. "returned": the version `alive` is there although
   * this delete had removed it.
   */
  readonly fate: "lost" | "doubtful" | "returned";
  readonly alive?: StoredVersions;
}

/** The acknowledged writes that no replica holds and whose absence is not explained for certain. */
function* missing(writes: readonly WrittenVersion[], states: readonly FinalState[]): Generator<Missing> {
  for (const [key, ofKey] of Map.groupBy(writes, ({ operation }) => operation.key ?? "")) {
    const held = heldVersions(key, states);
    const kept = keptDots(ofKey, held, false);
    let perhaps: ReadonlySet<string> | undefined;
    const deletes = ofKey.filter(({ operation }) => isDelete(operation) && operation.outcome !== "fail");
    for (const write of ofKey) {
      if (write.operation.outcome !== "ok" || write.dot === null || kept.has(write.dot)) continue;
      if (isDelete(write.operation)) {
        const alive = returnedFrom(write, held);
        if (alive !== undefined) yield { write, ofKey, fate: "returned", alive };
        continue;
      }
      perhaps ??= keptDots(ofKey, held, true);
      const isExcused = perhaps.has(write.dot) || deletes.some(({ overwrote }) => overwrote === null);
      yield { write, ofKey, fate: isExcused ? "doubtful" : "lost" };
    }
  }
}

/**
 * Finds two acknowledged writes with the same dot. Then a counter was used twice, and one of the writes replaced the
 * other without having seen it.
 */
function withOneDot(writes: readonly WrittenVersion[]): readonly [WrittenVersion, WrittenVersion] | null {
  const byDot = new Map<string, WrittenVersion>();
  for (const write of writes) {
    if (write.dot === null) continue;
    const other = byDot.get(write.dot);
    if (other !== undefined && !isAgain(other.operation, write.operation)) return [other, write];
    byDot.set(write.dot, write);
  }
  return null;
}

/** True when both are attempts of one write, repeated under its token. */
const isAgain = (a: Operation, b: Operation) =>
  a.token !== undefined && a.token === b.token && a.key === b.key;

interface StoredVersions {
  readonly dot: Dot;
  readonly value: string | null;
  /**
   * True when some replica has seen the version replaced. The next read or comparison then removes it. A former owner
   * may keep such a copy.
   */
  readonly isOutdated: boolean;
  readonly nodes: string[];
  /** The context of each replica that holds the version. */
  readonly contexts: (VectorClock | undefined)[];
}

function heldVersions(key: string, states: readonly FinalState[]): Map<string, StoredVersions> {
  const held = new Map<string, StoredVersions>();
  const ofKey = states.map(({ node, keys }) => ({ node, state: keys.find(([name]) => name === key)?.[1] }));
  const hasReplaced = (dot: Dot) =>
    ofKey.some(
      ({ state }) =>
        state?.context !== undefined &&
        isSeen(dot, state.context) &&
        !state.versions.some((version) => formatDot(version.dot) === formatDot(dot)),
    );
  for (const { node, state } of ofKey) {
    for (const { dot, value } of state?.versions ?? []) {
      const name = formatDot(dot);
      const known = held.get(name) ?? { dot, value, isOutdated: hasReplaced(dot), nodes: [], contexts: [] };
      known.nodes.push(node);
      known.contexts.push(state?.context);
      held.set(name, known);
    }
  }
  return held;
}

const isDelete = ({ f }: Operation) => f === "delete";

/** True when the client that sent `write` had seen the version. */
const covers = ({ overwrote, dot: own }: WrittenVersion, dot: Dot) =>
  overwrote !== null && isSeen(dot, overwrote) && formatDot(dot) !== own;

/**
 * The dots of all versions whose absence is explained, and of those that are held. A version may be gone when it was
 * overwritten by a write that is held, that was rightly overwritten itself, or that is a delete. With `believe`, a held
 * write that may have overwritten anything counts as having overwritten everything that its holders have seen.
 */
function keptDots(
  writes: readonly WrittenVersion[],
  held: ReadonlyMap<string, StoredVersions>,
  believe: boolean,
): Set<string> {
  const kept = new Set(held.keys());
  const dots = new Set<string>();
  for (const { dot } of writes) if (dot !== null) dots.add(dot);
  // A held version that no reply has named may come from a write that was not answered.
  const unnamed = Map.groupBy(
    [...held].filter(([name]) => !dots.has(name)).map(([, version]) => version),
    ({ value }): Value => value,
  );
  const heldAs = ({ operation }: WrittenVersion) =>
    unnamed.get(isDelete(operation) ? null : operation.input) ?? [];
  const isThere = (write: WrittenVersion) =>
    isHonoured(write, held) || (write.dot === null ? heldAs(write).length > 0 : kept.has(write.dot));
  const hasOverwritten = (write: WrittenVersion, dot: Dot) =>
    write.overwrote !== null || write.dot !== null
      ? covers(write, dot)
      : believe &&
        heldAs(write).some(({ contexts }) => contexts.some((context) => !context || isSeen(dot, context)));
  let unexplained = [...dots.difference(kept)].map((name) => ({ name, dot: parseDot(name) }));
  const counted = new Set<WrittenVersion>();
  for (let hasGrown = true; hasGrown && unexplained.length > 0;) {
    hasGrown = false;
    for (const { dot, twins } of writes)
      if (dot !== null && twins?.some((twin) => kept.has(twin))) kept.add(dot);
    unexplained = unexplained.filter(({ name }) => !kept.has(name));
    // Newest first, because a write explains the absence of older ones.
    for (const write of writes.toReversed()) {
      if (write.operation.outcome === "fail" || counted.has(write) || !isThere(write)) continue;
      counted.add(write);
      hasGrown = true;
      unexplained = unexplained.filter(({ name, dot }) => {
        const isExplained = hasOverwritten(write, dot);
        if (isExplained) kept.add(name);
        return !isExplained;
      });
      if (unexplained.length === 0) break;
    }
  }
  return kept;
}

/**
 * The tombstone of a delete may be gone by now. The delete still explains why the versions that it had seen are gone,
 * unless one of them is still alive.
 */
const isHonoured = (write: WrittenVersion, held: ReadonlyMap<string, StoredVersions>) =>
  isDelete(write.operation) && returnedFrom(write, held) === undefined;

/** A version that this delete had seen, but that readers will still find. */
const returnedFrom = (write: WrittenVersion, held: ReadonlyMap<string, StoredVersions>) =>
  [...held.values()].find(
    ({ dot, value, isOutdated }) => value !== null && !isOutdated && covers(write, dot),
  );

function reused(verdicts: Verdicts, twins: readonly [WrittenVersion, WrittenVersion]): Verdict {
  const [first, second] = twins;
  return verdicts.invalid(
    `Two writes were acknowledged as ${first.dot}.`,
    [first.operation, second.operation],
    [
      asSentence(`${did(first.operation)}, acknowledged as ${first.dot}`),
      asSentence(`${did(second.operation)}, acknowledged as ${second.dot} as well`),
      "A dot must identify a single write, or replicas may take one write for another.",
    ],
  );
}

function lost(
  verdicts: Verdicts,
  write: WrittenVersion,
  ofKey: readonly WrittenVersion[],
  states: readonly FinalState[],
): Verdict {
  const { operation, dot } = write;
  const key = operation.key ?? "";
  const overwriters = ofKey.filter(
    (other) => other !== write && other.operation.outcome !== "fail" && covers(other, parseDot(dot!)),
  );
  const found = states.map(({ node, keys }) => {
    const versions = keys.find(([name]) => name === key)?.[1].versions ?? [];
    return `${node} ${versions.length === 0 ? "nothing" : versions.map(({ value }) => inShort(value)).join(", ")}`;
  });
  return verdicts.invalid(
    asSentence(`${did(operation)}, was acknowledged, and is lost`),
    [operation],
    [
      asSentence(`${did(operation)}; it was acknowledged as ${dot}`),
      `At the end the replicas hold for ${key}: ${found.join("; ")}.`,
      overwriters.length === 0
        ? "No causally later write replaced it."
        : `The writes that could have replaced it are missing as well: ${overwriters.map(({ operation }) => asked(operation)).join(", ")}.`,
    ],
  );
}

function returned(
  verdicts: Verdicts,
  deleted: WrittenVersion,
  ofKey: readonly WrittenVersion[],
  { dot, value, nodes }: StoredVersions,
): Verdict {
  const source = ofKey.find((write) => write.dot === formatDot(dot));
  const proof = [...(source ? [source.operation] : []), deleted.operation];
  return verdicts.invalid(`${inShort(value)} was deleted and is back.`, proof, [
    ...(source ? [asSentence(did(source.operation))] : []),
    asSentence(`${did(deleted.operation)}, having seen ${formatDot(dot)}, and was acknowledged`),
    `At the end ${nodes.join(", ")} ${nodes.length === 1 ? "holds" : "hold"} ${inShort(value)} despite the delete, and the tombstone is gone.`,
  ]);
}
