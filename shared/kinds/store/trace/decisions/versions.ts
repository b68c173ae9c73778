/** What a replica decides about a version: it stores it, keeps it beside another, replaces another, or ignores it. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLocal } from "../../../../events/typed.ts";
import { compareTimes } from "../../../../clock/hybrid.ts";
import type { Decision } from "../../../../trace/decisions/decision.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import type { Carrier } from "../../../../trace/keys/versions.ts";
import { isMerged } from "../../replication/strategies/behaviours.ts";
import { describeCarrier } from "../replicas/carriers.ts";
import { isSeen } from "../replicas/contexts.ts";
import { keyWrites, type KeyWrites } from "../replicas/key-writes.ts";
import { droppedIn, type Merge, mergesAt } from "./merges.ts";
import { tableOf } from "./version-table.ts";
import { aboutTicks, hasOrHave, versionsNamed, versionsSigned } from "./words.ts";

type Verdict = Pick<Decision, "kind" | "action" | "reason">;

/** One merge, with what is needed to put it into words. */
interface Case extends Merge {
  readonly writes: KeyWrites;
  readonly isIgnored: boolean;
  readonly named: (dots: readonly string[]) => string;
  /** " from a hint". Empty for the copy of a write. */
  readonly source: string;
}

const sourceOf = (by: Carrier): string =>
  by === "write" || by === "other" ? "" : ` from ${describeCarrier(by)}`;

export function versionDecisions(eventLog: EventLog, step: readonly RecordedEvent[]): Decision[] {
  return step.flatMap(mergesAt).map((merge) => {
    const { event, key, had, got, by } = merge;
    const writes = keyWrites(eventLog, key);
    const named = (dots: readonly string[]) => versionsNamed(writes, dots, event.at);
    const isIgnored = event.type === "receive";
    const verdict = verdictOf({ ...merge, writes, isIgnored, named, source: sourceOf(by) }, step);
    const signed = [had, got].map((dots) => versionsSigned(writes, dots, event.at));
    const compared = tableOf(writes, merge);
    const signature = JSON.stringify([verdict.kind, event.node, key, by, ...signed]);
    return { ...verdict, event, signature, ...(compared && { compared }) };
  });
}

function verdictOf(merge: Case, step: readonly RecordedEvent[]): Verdict {
  const { writes, had, got, has, named, source, key, isIgnored } = merge;
  if (detailOf(merge.event, "stored", "overtaken").purged)
    return {
      kind: "key-forgotten",
      action: `forgets ${key}`,
      reason: "it is deleted, and tombstones are off",
    };
  if (isMerged(writes.strategy)) return partMerged(merge);
  if (isIgnored && got.every((dot) => had.includes(dot))) {
    const reason = `it has ${got.length === 1 ? "that version" : "those versions"} already`;
    return { kind: "version-known", action: `ignores ${named(got)}${source}`, reason };
  }
  if (had.length === 0 && has.length === 1)
    return {
      kind: "version-stored",
      action: `stores ${named(got)}${source}`,
      reason: `it had no version of ${key}`,
    };
  if (writes.strategy === "last-write-wins") return lastWriteWon(merge, step);
  if (isIgnored) return ignored(merge);
  if (droppedIn(merge).length > 0) return replaced(merge);
  return has.length === 2
    ? { kind: "version-kept-beside", action: "keeps both", reason: "neither version has seen the other" }
    : {
        kind: "version-kept-beside",
        action: `keeps all ${has.length} versions`,
        reason: "none has seen another",
      };
}

/** Those of the `newer` versions that have seen some of the `older` ones. Empty unless they account for all of them. */
export function thoseThatSaw(
  { writes, event }: Pick<Case, "writes" | "event">,
  newer: readonly string[],
  older: readonly string[],
): string[] {
  const hasSeen = (dot: string, other: string): boolean => {
    const [write, seen] = [writes.get(dot), writes.get(other)];
    const misleadsFrom = Math.min(write?.misleadsFrom ?? Infinity, seen?.misleadsFrom ?? Infinity);
    return write !== undefined && event.at < misleadsFrom && isSeen(other, write.context);
  };
  if (!older.every((other) => newer.some((dot) => hasSeen(dot, other)))) return [];
  return newer.filter((dot) => older.some((other) => hasSeen(dot, other)));
}

function ignored(merge: Case): Verdict {
  const { writes, had, named, source } = merge;
  const old = merge.got.filter((dot) => !had.includes(dot));
  const newer = thoseThatSaw(merge, had, old);
  const those = old.length === 1 ? "that version" : "those versions";
  const reason =
    newer.length > 0
      ? `it holds ${named(newer)}, which ${hasOrHave(newer)} seen ${those}`
      : writes.strategy === "server-vectors"
        ? `it holds ${named(had)}, with a higher version vector`
        : `its context counts ${those} as seen and replaced`;
  return { kind: "version-ignored", action: `ignores ${named(old)}${source}`, reason };
}

function replaced(merge: Case): Verdict {
  const { had, got, has, named } = merge;
  const dropped = droppedIn(merge);
  const kept = had.filter((dot) => has.includes(dot));
  const reason = whyReplaced(merge, dropped);
  if (got.length === 0) return { kind: "version-replaced", action: `drops ${named(dropped)}`, reason };
  return {
    kind: has.length > 1 ? "version-replaced-beside" : "version-replaced",
    action: `replaces ${named(dropped)} with ${named(got)}`,
    reason:
      kept.length > 0
        ? `${reason}, but not ${named(kept)}, which ${kept.length === 1 ? "stays" : "stay"}`
        : reason,
  };
}

function whyReplaced(merge: Case, dropped: readonly string[]): string {
  const { writes, had, got, named, source } = merge;
  const newer = thoseThatSaw(merge, got, dropped);
  const old =
    dropped.length < had.length ? named(dropped) : had.length === 1 ? "the old one" : "the old ones";
  if (newer.length > 0)
    return `${got.length === 1 ? "the new version" : named(newer)}${source} ${hasOrHave(newer)} seen ${old}`;
  if (writes.strategy === "server-vectors") return `the new version vector${source} covers ${old}`;
  return `the received state${source} counts ${named(dropped)} as replaced`;
}

function lastWriteWon(merge: Case, step: readonly RecordedEvent[]): Verdict {
  const { writes, key, had, got, named, source, isIgnored } = merge;
  const [winner, loser] = isIgnored ? [had, got] : [got, had];
  const [first, second] = [winner, loser].map(([dot = ""]) => writes.stampOf(dot, merge.event.at));
  const order = first && second && compareTimes(first, second);
  const won = `${named(winner)}${isIgnored ? "" : source}`;
  const reason =
    order === 0
      ? "their timestamps are equal, so the names of their writers decide"
      : order !== undefined && order > 0
        ? `${won} has the later timestamp${aboutTicks([first, second]) || ", and the last write wins"}`
        : `${won} counts as the last write`;
  const isLost = step.some(
    (event) =>
      isLocal(event, "discarded") && event.key === key && detailOf(event, "discarded").dot === loser[0],
  );
  const action = isIgnored ? `ignores ${named(got)}${source}` : `replaces ${named(had)} with ${named(got)}`;
  return {
    kind: isLost ? "version-lost" : isIgnored ? "version-ignored" : "version-replaced",
    action,
    reason,
  };
}

/** The versions of a counter, a set and the like are parts of one value. */
function partMerged({ key, got, source, isIgnored, writes }: Case): Verdict {
  if (isIgnored) {
    const reason = "it has seen all writes in that version";
    return { kind: "version-known", action: `ignores a version of ${key}${source}`, reason };
  }
  const what = got.length > 1 ? `${got.length} writes` : "a write";
  const reason = `its strategy “${writes.strategy}” makes one value of all writes`;
  return { kind: "version-merged", action: `merges ${what}${source} into ${key}`, reason };
}
